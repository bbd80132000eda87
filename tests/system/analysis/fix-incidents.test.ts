import { expect, test } from 'vitest'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { listWarnings } from '../../../src/system/format/warnings/index.ts'
import { system } from '../shop.ts'
import { findFirstFix, listMissedGoals } from './first-fix.ts'

/** Only an optional call can meet this goal, and a fix never makes a required call optional. */
const outOfReach: Readonly<Record<string, readonly string[]>> = { 'hpa-scale-down': ['meanLatency'] }

const warningsOf = (text: string): readonly string[] =>
  listWarnings(text, parseSystem(text).spec!).map(({ message }) => message)

test.each(system.challenges.map((challenge) => [challenge.key, challenge] as const))(
  'the first suggestion for %s meets the goals of its challenge',
  async (key, { acts, fixed, goals, until }) => {
    // Shorter runs and one seed lower the cost.
    const fix = await findFirstFix(String(fixed['spec']), {
      seeds: 1,
      until: Math.max(until, acts.at(-1)!.at + 50_000),
    })
    // Users who still wait for a slow dependency would not say that the incident is over.
    expect(fix?.verdict).toBe(key in outOfReach ? 'improves' : 'resolves')
    expect(Object.keys(fix!.set).filter((setting) => setting in fixed)).toEqual([])
    expect(warningsOf(fix!.spec)).toEqual(warningsOf(String(fixed['spec'])))
    expect(listMissedGoals(fix!.spec, goals, until, [7])).toEqual(outOfReach[key] ?? [])
  },
)
