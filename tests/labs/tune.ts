import type { AnyLab } from '../../src/contract/lab.ts'
import { measureRun } from '../../src/experiment/sweep.ts'
import { parseActs } from '../../src/scenario/act-text.ts'
import { presetScenario, type Scenario, withSettings } from '../../src/scenario/scenario.ts'
import { listRunIndexes, type SweepRunResult } from '../../src/scenario/sweep/sweep.ts'
import { listIncidents } from '../../src/scenario/tune/incidents.ts'
import { planTuning } from '../../src/scenario/tune/plan.ts'
import type { Judge } from '../../src/scenario/tune/prices.ts'
import { chartTradeOff, type TradeOffChart } from '../../src/scenario/tune/trade-off.ts'
import { findVerdict } from '../../src/scenario/tune/verdict.ts'

const results = new Map<string, readonly SweepRunResult[]>()

/** Presses Compare settings after the last of a user's gestures, which can be written as in a link. */
export function tune(lab: AnyLab, gestures: Scenario | string) {
  const scenario =
    typeof gestures === 'string'
      ? ({ ...presetScenario(lab, 'play'), acts: parseActs(gestures) } as Scenario)
      : gestures
  const now = scenario.acts.at(-1)!.at
  const { after, tuning } = planTuning(lab, scenario, now)!
  const before = withSettings(after, tuning.overrides)
  const judge: Judge = {
    lab,
    incidents: listIncidents(lab, before),
    run(sweep) {
      const key = JSON.stringify(sweep)
      if (!results.has(key))
        results.set(
          key,
          listRunIndexes(sweep).map((run) => measureRun(lab, sweep, run)),
        )
      return Promise.resolve(results.get(key)!)
    },
  }
  const change = { setting: tuning.setting!, before: before.params, after: after.params }
  return {
    after,
    before,
    tuning,
    incidents: judge.incidents,
    change,
    findVerdict: () => findVerdict(judge, change.after, change.before),
    async drawCharts() {
      const charts: TradeOffChart[] = []
      const verdict = await findVerdict(judge, change.after, change.before)
      for await (const chart of chartTradeOff(judge, change, verdict)) charts.push(chart)
      return charts
    },
  }
}
