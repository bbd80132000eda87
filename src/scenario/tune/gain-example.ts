import type { Millis } from '../../base/units.ts'
import { listDifferences } from '../../contract/display/differences.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { PLAY } from '../../contract/play.ts'
import type { RunOutcome, Without } from '../../contract/without.ts'
import { presetScenario, type Scenario } from '../scenario.ts'
import { withoutMechanism } from '../without.ts'
import { listIncidents } from './incidents.ts'

/** Returns the lab's figures for some runs at one time. */
type Measure = (scenarios: readonly Scenario[], until: Millis) => Promise<readonly RunOutcome['figures'][]>

/**
 * Returns a run with Play's settings and one of its faults, in which the mechanism improves a gain and worsens none. It
 * tries the faults that `own` has used first, since another press time may be all that the user's run lacked.
 */
export async function findGainExample(lab: AnyLab, own: Scenario, measure: Measure) {
  const isUsed = ({ acts: [first] }: Scenario): number =>
    Number(
      own.acts.some(
        (act) => act.do === first?.do && Object.keys(first?.set ?? {}).every((key) => key in (act.set ?? {})),
      ),
    )
  const candidates = listIncidents(lab, presetScenario(lab, PLAY))
    .flatMap(({ runs, until }) => runs.map((scenario) => ({ scenario, until })))
    .sort((a, b) => isUsed(b.scenario) - isUsed(a.scenario))
  const { gains } = lab.play!.without as Without
  for (const { scenario, until } of candidates) {
    const [withIt, withoutIt] = await measure([scenario, withoutMechanism(scenario, lab)], until)
    const differences = listDifferences(gains, [{ figures: withIt! }], [{ figures: withoutIt! }])
    if (differences.length > 0 && differences.every(({ isBetter }) => isBetter)) return { scenario, until }
  }
  return undefined
}
