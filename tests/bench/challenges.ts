import { listSweeps } from '../tasks/challenge/sweeps.ts'
import { printTable } from './table.ts'

/** No challenge uses a seed from here on. */
const FIRST_SEED = 200
const MIN_PASS_RATE = 0.95

/** Checks every generated answer. Fails if one passes without a listed reason, or if a reference depends on luck. */
export function reportChallenges(seed: number, seedCount: number, names: readonly string[]): void {
  const chosen = listSweeps(seed).filter(
    ({ name }) => names.length === 0 || names.some((each) => `${name}/`.startsWith(`${each}/`)),
  )
  const rows = chosen.map(({ name, kind, candidates, referencePasses }) => {
    const passing = candidates.filter(({ passes }) => passes())
    for (const { change, reason } of passing) console.log(`${name} | ${change} | ${reason ?? 'UNEXPLAINED'}`)
    const unexplained = passing.filter(({ reason }) => !reason).length
    const isSolved = referencePasses()
    if (!isSolved) console.log(`${name} | THE REFERENCE FAILS`)
    const passed = Array.from({ length: seedCount }, (_, index) => referencePasses(FIRST_SEED + index)).filter(
      Boolean,
    ).length
    if (unexplained > 0 || !isSolved || passed < MIN_PASS_RATE * seedCount) process.exitCode = 1
    return [name, kind, ...[candidates.length, passing.length - unexplained, unexplained, passed].map(String)]
  })
  printTable(`Generated answers to challenges, seed ${seed}`, [
    ['challenge', 'kind', 'answers', 'sound', 'unexplained', `reference passes, of ${seedCount} seeds`],
    ...rows,
  ])
}
