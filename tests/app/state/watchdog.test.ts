import { expect, test } from 'vitest'
import type { SimulationClient } from '../../../src/app/state/run/frame-scheduler.ts'
import { withWatchdog } from '../../../src/app/state/run/watchdog.ts'
import type { Frame, JobProgress } from '../../../src/worker/protocol.ts'

const frame = { position: { time: 0, event: 0 } } as Frame

/** A client that responds on demand, with manual animation frames. */
function bench(isBusy?: () => boolean) {
  const calls: ((wall: number) => void)[] = []
  let give = (_: Frame): void => undefined
  const client: SimulationClient = {
    send: () =>
      new Promise((resolve) => {
        give = resolve
      }),
    run: () => Promise.reject(new Error('no jobs here')),
    ...(isBusy && { isBusy }),
    close: () => undefined,
  }
  const answer = withWatchdog(client, (call) => void calls.push(call)).send({ kind: 'inspect' })
  let outcome: unknown
  answer.then(
    (given) => {
      outcome = given
    },
    (error: unknown) => {
      outcome = error
    },
  )
  /** Fires a number of animation frames at a fixed interval. */
  const advanceFrames = async (count: number, apart: number): Promise<unknown> => {
    for (let i = 0; i < count; i += 1) for (const call of calls.splice(0)) call(i * apart)
    await new Promise((resolve) => setImmediate(resolve))
    return outcome
  }
  return { advanceFrames, give: () => give(frame), watching: () => calls.length }
}

test('a command times out after ten seconds with an error message', async () => {
  const { advanceFrames } = bench()
  expect(await advanceFrames(500, 16)).toBeUndefined()
  expect(await advanceFrames(700, 16)).toEqual(new Error('The worker did not respond for 10 s.'))
})

test('a response is forwarded and stops the watchdog', async () => {
  const { advanceFrames, give, watching } = bench()
  await advanceFrames(100, 16)
  give()
  expect(await advanceFrames(2, 16)).toBe(frame)
  await advanceFrames(1, 16)
  expect(watching()).toBe(0)
})

test('time spent suspended or loading a lab does not count', async () => {
  expect(await bench().advanceFrames(5, 60_000)).toBeUndefined()
  expect(await bench(() => false).advanceFrames(2000, 16)).toBeUndefined()
})

/** A job that never ends and reports progress on demand. */
function endlessJob(cancel?: AbortSignal) {
  const calls: ((wall: number) => void)[] = []
  const worker = { report: (): void => undefined, ended: false }
  const client: SimulationClient = {
    send: () => Promise.resolve(frame),
    run(_job, onProgress, signal) {
      worker.report = () => onProgress({ done: 1, total: 9 } as JobProgress)
      signal?.addEventListener('abort', () => Object.assign(worker, { ended: true }))
      return new Promise(() => undefined)
    },
    close: () => undefined,
  }
  const watched = withWatchdog(client, (call) => void calls.push(call))
  const answer = watched.run({ kind: 'preset', lab: 'toy', preset: 'first' }, () => undefined, cancel)
  let wall = 0
  const pass = async (time: number): Promise<void> => {
    for (const end = wall + time; wall < end; wall += 100) for (const call of calls.splice(0)) call(wall)
    await new Promise((resolve) => setImmediate(resolve))
  }
  return { answer, pass, worker }
}

test('a job times out only after two minutes without progress', async () => {
  const { answer, pass, worker } = endlessJob()
  await pass(110_000)
  worker.report()
  await pass(110_000)
  expect(worker.ended).toBe(false)
  await pass(11_000)
  expect(worker.ended).toBe(true)
  await expect(answer).rejects.toThrow('It was stopped after 2 min without a result. Try a shorter run or less load.')
})

test('a job that is watched can still be cancelled', () => {
  const cancel = new AbortController()
  const { worker } = endlessJob(cancel.signal)
  cancel.abort()
  expect(worker.ended).toBe(true)
})
