import { type Candidate, listSweeps } from '../tasks/challenge/sweeps.ts'
import { printTable } from './table.ts'

/** No challenge uses a seed from here on. */
const FIRST_SEED = 200
const MIN_PASS_RATE = 0.95

/** Checks every generated answer. Fails if one passes without a listed reason, or if a reference depends on luck. */
export async function reportChallenges(seed: number, seedCount: number, names: readonly string[]): Promise<void> {
  const chosen = listSweeps(seed).filter(
    ({ name }) => names.length === 0 || names.some((each) => `${name}/`.startsWith(`${each}/`)),
  )
  const rows: string[][] = []
  for (const { name, kind, candidates, referencePasses } of chosen) {
    const passing: Candidate[] = []
    for (const candidate of candidates) if (await candidate.passes()) passing.push(candidate)
    for (const { change, reason } of passing) console.log(`${name} | ${change} | ${reason ?? 'UNEXPLAINED'}`)
    const unexplained = passing.filter(({ reason }) => !reason).length
    const isSolved = referencePasses()
    if (!isSolved) console.log(`${name} | THE REFERENCE FAILS`)
    const passed = Array.from({ length: seedCount }, (_, index) => referencePasses(FIRST_SEED + index)).filter(
      Boolean,
    ).length
    if (unexplained > 0 || !isSolved || passed < MIN_PASS_RATE * seedCount) process.exitCode = 1
    rows.push([name, kind, ...[candidates.length, passing.length - unexplained, unexplained, passed].map(String)])
  }
  printTable(`Generated answers to challenges, seed ${seed}`, [
    ['challenge', 'kind', 'answers', 'sound', 'unexplained', `reference passes, of ${seedCount} seeds`],
    ...rows,
  ])
}
