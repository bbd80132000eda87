import type { Millis } from '../../src/base/units.ts'
import type { LabComparison } from '../../src/contract/comparison.ts'
import { labOf } from '../../src/contract/derive.ts'
import { type ComparisonRow, listComparisonRows, toCompared } from '../../src/contract/display/comparison-table.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { type RunOutcome, readOutcome } from '../../src/contract/without.ts'
import { readCaption } from '../../src/explain/caption.ts'
import { explainComparison } from '../../src/scenario/comparison.ts'
import { resolveOtherRun } from '../../src/scenario/other-run.ts'
import type { OtherRun, Scenario } from '../../src/scenario/scenario.ts'
import { startRun } from './running.ts'

/** Returns what the page shows of a comparison at a time, unless a run needs more than `maxEvents` to get there. */
export function compareAt(
  lab: AnyLab,
  declared: LabComparison,
  scenario: Scenario,
  value: OtherRun,
  time: Millis,
  maxEvents = Infinity,
) {
  const resolved = resolveOtherRun(lab, scenario, value, time, declared.removables)
  const measured = [scenario, resolved.scenario].map((each) => {
    const active = labOf(lab, each.params)
    const run = startRun(active, each)
    const [start, end] = [resolved.since, time].map((until) => {
      run.advance({ time: until, event: maxEvents })
      return readOutcome(lab.play!.without, run as never, undefined, readCaption(active, run))
    })
    const outcome = toCompared(resolved.lab, end!, resolved.since > 0 ? start!.figures : undefined)
    return run.now < time ? undefined : { outcome, totals: end!.figures }
  })
  if (!measured[0] || !measured[1]) return undefined
  const [own, other]: readonly [RunOutcome, RunOutcome] = [measured[0].outcome, measured[1].outcome]
  const account = explainComparison(resolved, declared, { scenario, position: { time }, outcome: own }, other)
  const rows = listComparisonRows(resolved.lab, own, other, account.figures)
  return { account, other, own, resolved, rows, totals: [measured[0].totals, measured[1].totals] }
}

const listNumbers = (text: string): readonly string[] => text.match(/\d[\d,]*(?:\.\d+)?(?<!,)/g) ?? []

/** Lists the numbers of a sentence that are neither a cell of the table nor in `named`, such as a quoted setting. */
export function listUnshownNumbers(text: string, rows: readonly ComparisonRow[], named: readonly string[]): string[] {
  const shown = listNumbers(
    [...rows.flatMap(({ difference, other, own }) => [own, other, difference]), ...named].join(' '),
  )
  return listNumbers(text).filter((number) => !shown.includes(number))
}
