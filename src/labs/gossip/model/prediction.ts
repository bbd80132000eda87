import type { RumorConfig } from '../../../engines/gossip/rumor.ts'
import { exp, power } from '../../../sim/exact.ts'

/** The largest stop counter for which there is a prediction. */
const MAX_LEVELS = 12

/** Mean-field model of rumor spread with message loss, in fractions of the cluster per round (Demers et al. 1987). */
export interface EpidemicPrediction {
  /** Whether the model applies to the current settings. */
  valid: boolean
  susceptible: number
  /** Infective fraction, indexed by stop counter value. Only index 0 is used without a counter. */
  readonly infective: Float64Array
  /** Informed fraction at the start of the current round. */
  before: number
}

export const createPrediction = (): EpidemicPrediction => ({
  valid: false,
  susceptible: 1,
  infective: new Float64Array(MAX_LEVELS),
  before: 0,
})

/** Restarts the model with a single infective node. */
export function resetPrediction(prediction: EpidemicPrediction, nodes: number): void {
  prediction.valid = true
  prediction.susceptible = 1 - 1 / nodes
  prediction.infective.fill(0)
  prediction.infective[0] = 1 / nodes
  prediction.before = 1 / nodes
}

/** Returns the total infective fraction. */
function spreading({ infective }: EpidemicPrediction): number {
  let sum = 0
  for (let level = 0; level < MAX_LEVELS; level += 1) sum += infective[level] as number
  return sum
}

/**
 * Advances the model by one round. `reached` is the fraction of messages delivered to a running node. Pull and
 * push-pull are modeled only without a stop rule.
 */
export function advancePrediction(
  prediction: EpidemicPrediction,
  config: RumorConfig,
  reached: number,
  nodes: number,
): void {
  if (!prediction.valid) return
  prediction.before = 1 - prediction.susceptible
  const { fanout, interest, way } = config
  if ((way !== 'push' && interest !== 'kept') || (interest === 'counter' && config.k > MAX_LEVELS)) {
    prediction.valid = false
    return
  }
  const infective = spreading(prediction)
  const others = nodes / (nodes - 1)
  const pushed = way === 'pull' ? 1 : exp(-fanout * reached * infective * others)
  const asked = way === 'push' ? 1 : power(1 - reached * reached * Math.min(1, infective * others), fanout)
  const susceptible = prediction.susceptible * pushed * asked
  // Duplicated messages can push `reached` above 1, where the recurrence may diverge.
  if (!(susceptible >= 0 && susceptible <= 1)) prediction.valid = false
  const newlyInformed = prediction.susceptible - susceptible
  prediction.susceptible = susceptible
  const arriving = fanout * reached * infective
  if (interest !== 'kept')
    applyStopRule(prediction, config, reached, arriving > 0 ? Math.min(1, newlyInformed / arriving) : 1)
  prediction.infective[0] = (prediction.infective[0] as number) + newlyInformed
}

/** Applies the stop rule for `fanout` transmissions per node. `useful` is the fraction that are first deliveries. */
function applyStopRule(prediction: EpidemicPrediction, config: RumorConfig, reached: number, useful: number): void {
  const { infective } = prediction
  const heardOf = config.response === 'blind' ? 1 : reached * reached
  const redundant = config.response === 'blind' ? 1 : heardOf * (1 - useful)
  const good = config.response === 'blind' ? 0 : heardOf * useful
  for (let time = 0; time < config.fanout; time += 1) {
    if (config.interest === 'coin') infective[0] = (infective[0] as number) * (1 - redundant / config.k)
    else count(infective, config, redundant, good)
  }
}

/**
 * Advances the stop counters by one transmission. Duplicates increment them; first deliveries reset them in
 * consecutive mode.
 */
function count(infective: Float64Array, { counts, k }: RumorConfig, redundant: number, good: number): void {
  const reset = counts === 'consecutive' ? good : 0
  let back = 0
  for (let level = k - 1; level >= 0; level -= 1) {
    const share = infective[level] as number
    if (level + 1 < k) infective[level + 1] = (infective[level + 1] as number) + share * redundant
    back += share * reset
    infective[level] = share * (1 - redundant - reset)
  }
  infective[0] = (infective[0] as number) + back
}
