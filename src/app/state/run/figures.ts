import { listRunIndexes, type Sweep, type SweepRunResult } from '../../../scenario/sweep/sweep.ts'
import type { JobProgress } from '../../../worker/protocol.ts'
import { runBackgroundJob } from './simulation-connection.ts'

/** Enough for the charts of every main setting and a long drag. Each entry holds a few kilobytes. */
const MAX_CACHED = 400

const cache = new Map<string, readonly SweepRunResult[]>()
let latest: Promise<unknown> = Promise.resolve()

async function simulate(sweep: Sweep): Promise<readonly SweepRunResult[]> {
  const results: SweepRunResult[] = []
  const collect = ({ result }: JobProgress): void => {
    if (result.kind === 'sweep') results.push(result.newest)
  }
  const lab = sweep.scenarios[0]?.lab ?? ''
  await runBackgroundJob(
    { kind: 'sweep', lab, sweep, runs: listRunIndexes(sweep) },
    collect,
    new AbortController().signal,
  )
  return results
}

/**
 * Runs short sweeps one after another, and each only once. JIT compilation dominates them, so a sweep that has begun
 * is finished even if it is cancelled, and the next gets the same worker.
 */
export function runInTurn(sweep: Sweep, signal: AbortSignal): Promise<readonly SweepRunResult[]> {
  const turn = latest.then(async () => {
    signal.throwIfAborted()
    const key = JSON.stringify(sweep)
    const results = cache.get(key) ?? (await simulate(sweep))
    if (cache.size >= MAX_CACHED) cache.clear()
    cache.set(key, results)
    signal.throwIfAborted()
    return results
  })
  latest = turn.catch(() => undefined)
  return turn
}
