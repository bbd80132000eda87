import type { Challenge } from '../../../contract/lesson.ts'

/** What one seed of a challenge measured, in the order of its goals and readings. */
interface SeedValues {
  readonly goals: readonly { readonly value: number }[]
  readonly readings?: readonly number[] | undefined
}

/** Returns the mean over all seeds of each probe that a challenge grades or reports. */
export function averageResults(
  { goals, readings = [] }: Pick<Challenge<never>, 'goals' | 'readings'>,
  results: readonly SeedValues[],
): Readonly<Record<string, number>> {
  const rows = results.map((result) => [...result.goals.map(({ value }) => value), ...(result.readings ?? [])])
  const mean = (index: number): number => rows.reduce((sum, row) => sum + (row[index] ?? Number.NaN), 0) / rows.length
  return Object.fromEntries([...goals, ...readings].map(({ probe }, index) => [probe, mean(index)]))
}
