import type { Inspection, Observations, Remedy, RemedyRules } from '../../../contract/system/remedies.ts'
import { planFaults } from '../../declarations/acts.ts'
import { parseSystem } from '../../format/parse.ts'
import { writeParams } from '../../format/write.ts'
import { listCapacityRemedies, listProtections } from '../../mechanisms/remedies.ts'
import type { Plan } from '../../model/plan.ts'
import { createSystem } from '../../model/system.ts'
import { CLIENTS } from '../../model/topology.ts'
import { applyRemedy } from './apply.ts'
import { listOutages } from './outages.ts'
import { listScopesNear } from './path.ts'
import { listEvidenceProbes, readEvidence } from './readings.ts'
import { listTunings } from './tuning.ts'
import { writeActs } from './write-acts.ts'

const planOf = (text: string): Plan => createSystem(parseSystem(text).spec!).planOf({})

/**
 * Interleaves the kinds of remedy, so that each kind is tried even if the path to the cause is long. Changes to
 * non-default settings start first, followed by new mechanisms, added capacity and changes to default settings.
 */
function propose(plan: Plan, observations: Observations): readonly Remedy[] {
  const evidence = readEvidence(plan, observations)
  const { chosen, others } = listTunings(evidence)
  const kinds = [
    { remedies: chosen, first: 0, gap: 1 },
    { remedies: listProtections(evidence), first: 1, gap: 1.5 },
    { remedies: listCapacityRemedies(evidence), first: 8, gap: 4 },
    { remedies: others, first: 16, gap: 3 },
  ]
  return kinds
    .flatMap(({ first, gap, remedies }) => remedies.map((remedy, i) => ({ remedy, place: first + gap * i })))
    .toSorted((a, b) => a.place - b.place)
    .map(({ remedy }) => remedy)
}

function inspect(text: string): Inspection {
  const plan = planOf(text)
  const { faults, traffic } = plan.spec
  return {
    acts: planFaults(faults),
    outages: listOutages(plan),
    openSources: plan.edges.flatMap(({ from, index, key }) =>
      from === CLIENTS && 'rate' in traffic[index]! ? key : [],
    ),
    replicas: plan.services.map(({ name }) => `${name}.replicas`),
    outdated: plan.services.map(({ name }) => `${name}.outdated`),
    restarts: plan.services.map(({ name }) => `${name}.restarts`),
    retries: plan.edges.map(({ key }) => `${key}.retries`),
    evidence: listEvidenceProbes(plan),
    propose: (observations) => propose(plan, observations),
    scopesNear: (set) => listScopesNear(plan, Object.keys(set)),
  }
}

export const remedyRules: RemedyRules = {
  write(text, settings, isUsed, acts) {
    const written = writeParams(text, settings, isUsed)
    return writeActs(written, planOf(written), acts)
  },
  inspect,
  apply: applyRemedy,
}
