import { run } from '../../../src/api/index.ts'
import { formatDuration, formatPercent, formatRounded, type Millis } from '../../../src/base/units.ts'
import { readAccruedHarm, readPendingHarm } from '../../../src/contract/system/harm.ts'
import { overlaps } from '../../../src/contract/system/remedies.ts'
import type { FixReport } from '../../../src/system/analysis/fixes/report.ts'
import { responseOf } from '../../../src/system/drills/controls.ts'
import type { Drill } from '../../../src/system/drills/index.ts'
import { findFixes } from '../analysis/first-fix.ts'
import { start } from '../run.ts'

// Scores that need the outcome of a planted incident. The builder gets only the system, and not the length of its run.

export interface Score {
  readonly isRight: boolean
  /** What the builder said. */
  readonly note: string
}

const stories = new WeakMap<Drill, ReturnType<typeof run>>()

/**
 * A weakness that the story names must be a planted setting, or the mechanism that has it, at the same place. With
 * `isFirstOnly`, it must be the first weakness of the period that lost the most.
 */
export async function scoreStory(drill: Drill, isFirstOnly = false): Promise<Score> {
  if (!stories.has(drill)) stories.set(drill, run({ system: drill.spec }, { until: 'settled', jobs: 1 }))
  const { position, story } = await stories.get(drill)!
  const periods = story!.periods.toSorted((a, b) => b.lost - a.lost)
  const all = periods.flatMap(({ weaknesses }) => weaknesses)
  const named = isFirstOnly ? (periods[0]?.weaknesses.slice(0, 1) ?? []) : all
  const isPlanted = (key: string): boolean => Object.keys(drill.weakness.set).some((planted) => overlaps(key, planted))
  const texts = named.map(
    ({ removed, settings, text }) =>
      `${text} (${formatPercent(removed)}${settings.some(isPlanted) ? ', planted' : ''})`,
  )
  const state = story!.settled ? 'Settled' : 'Unsettled'
  return {
    isRight: named.some(({ settings }) => settings.some(isPlanted)),
    note: `${state} at ${formatDuration(position.time)}: ${texts.join('; ') || 'no weakness'}.`,
  }
}

const LONGER = 10
const MIN_KEPT = 0.9

/** Returns a reader of a run's harm at increasing times. A run that outgrows the simulation goes on at its mean pace. */
function followHarm(spec: string, seed: number): (time: Millis) => { accrued: number; total: number } {
  const own = start(spec, { seed })
  const read = (probe: string): number => own.read(probe)
  return (time) => {
    own.simulation.advance({ time, event: Infinity })
    const accrued = readAccruedHarm(responseOf(own.lab).workloads, read)
    return { accrued, total: ((accrued + readPendingHarm(read)) * time) / own.simulation.now }
  }
}

/** In a run ten times as long, a change must keep 90% of its gain, as a share of the harm. */
export function scoreGain(spec: string, fixed: string, seed: number, until: Millis): Score {
  const before = followHarm(spec, seed)
  const after = followHarm(fixed, seed)
  const claimed = 1 - after(until).total / before(until).total
  const remaining = after(LONGER * until).total
  const suffices = (harm: number): boolean => 1 - remaining / harm >= MIN_KEPT * claimed
  // Harm accumulates, so the unchanged system, whose run is the expensive one, can stop once it has done enough.
  let time = until
  while (time < LONGER * until && !suffices(before(time).accrued)) time += until
  const { total } = before(time)
  const note =
    `removes ${formatPercent(claimed)} in ${formatDuration(until)}, and later leaves ${formatRounded(remaining)} ` +
    `of ${time < LONGER * until ? 'at least ' : ''}${formatRounded(total)}.`
  return { isRight: claimed > 0 && suffices(total), note }
}

/** Scores the first fix of a screened search, which stops once that fix has passed its checks for side effects. */
export async function scoreLastingGain({ spec }: Drill): Promise<Score> {
  let leader: string | undefined
  function isFinal({ fixes: [first], stage }: FixReport): boolean {
    if (stage !== 'checking') leader = first?.spec
    return first !== undefined && first.spec === leader && first.checkedFaults > 0
  }
  const { fixes, seeds, until, withheld } = await findFixes(spec, { screen: true, seeds: 1, isFinal })
  const [fix] = fixes
  if (!fix) return { isRight: true, note: ['It suggests nothing.', ...withheld].join(' ') }
  const { isRight, note } = scoreGain(spec, fix.spec, seeds[0]!, until)
  return { isRight, note: [`“${fix.label}” ${note}`, ...withheld].join(' ') }
}
