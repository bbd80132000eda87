import { run } from '../../../src/api/index.ts'
import { formatDuration, formatPercent, formatRounded, type Millis } from '../../../src/base/units.ts'
import { readAccruedHarm, readPendingHarm } from '../../../src/contract/system/harm.ts'
import { overlaps } from '../../../src/contract/system/remedies.ts'
import { specScenario } from '../../../src/scenario/scenario.ts'
import { searchFixes } from '../../../src/system/analysis/fixes/search.ts'
import { responseOf } from '../../../src/system/drills/controls.ts'
import type { Drill } from '../../../src/system/drills/index.ts'
import { system } from '../../../src/system/lab.ts'
import { runSweep } from '../analysis/first-fix.ts'
import { compile, start } from '../run.ts'

// Scores that need the outcome of a planted incident. The builder gets only the system, and not the length of its run.

export interface Score {
  readonly isRight: boolean
  /** What the builder said. */
  readonly note: string
}

/** A weakness that the story names must be a planted setting, or the mechanism that has it, at the same place. */
export async function scoreStory({ spec, weakness }: Drill): Promise<Score> {
  const { position, story } = await run({ system: spec }, { until: 'settled', jobs: 1 })
  const named = story!.periods.flatMap(({ weaknesses }) => weaknesses)
  const isPlanted = (key: string): boolean => Object.keys(weakness.set).some((planted) => overlaps(key, planted))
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
const MIN_KEPT = 0.5

/** Returns the harm at the end of a run and of a longer one. A run that outgrows the simulation goes on at its mean pace. */
function measureHarm(spec: string, seed: number, until: Millis): readonly [soon: number, later: number] {
  const own = start(spec, { seed })
  const read = (probe: string): number => own.read(probe)
  function harmAt(time: Millis): number {
    own.simulation.advance({ time, event: Infinity })
    const harm = readAccruedHarm(responseOf(own.lab).workloads, read) + readPendingHarm(read)
    return (harm * time) / own.simulation.now
  }
  return [harmAt(until), harmAt(LONGER * until)]
}

/** In a run ten times as long, the first fix must keep at least half of its gain, as a share of the harm. */
export async function scoreLastingGain({ spec }: Drill): Promise<Score> {
  const scenario = specScenario(compile(spec))
  const options = { screen: true, seeds: 1 }
  const { fixes, seeds, until, withheld } = await searchFixes(
    system,
    scenario,
    (sweep) => Promise.resolve(runSweep(sweep)),
    options,
  )
  const [fix] = fixes
  if (!fix) return { isRight: true, note: ['It suggests nothing.', ...withheld].join(' ') }
  const [before, beforeLater] = measureHarm(spec, seeds[0]!, until)
  const [after, afterLater] = measureHarm(fix.spec, seeds[0]!, until)
  const claimed = 1 - after / before
  const kept = 1 - afterLater / beforeLater
  const note =
    `“${fix.label}” removes ${formatPercent(claimed)} of ${formatRounded(before)} in ${formatDuration(until)}, ` +
    `and ${formatPercent(kept)} of ${formatRounded(beforeLater)} later.`
  return { isRight: kept >= Math.min(claimed, MIN_KEPT * claimed), note: [note, ...withheld].join(' ') }
}
