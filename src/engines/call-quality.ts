import type { Maths } from '../base/math.ts'
import type { Millis } from '../base/units.ts'
import { defineMachine } from '../machine/machine.ts'

/** Mean opinion score (MOS) thresholds: a call is good at or above the first, and bad below the second. */
export const GOOD_MOS = 4
export const BAD_MOS = 3.1

/** Mouth-to-ear delay without queueing: codec, packetisation and propagation. */
const BASE_DELAY: Millis = 40

/**
 * Returns the mean opinion score (1 to 4.5) for a queue delay and a loss ratio (0 to 1). Uses the ITU-T G.107 E-model
 * for G.711 with loss concealment and no echo.
 */
export function opinionScore(wait: Millis, lost: number, { exp, log }: Maths): number {
  const norm = (x: number): number => exp(log(1 + x * x * x * x * x * x) / 6)
  const doublings = Math.max(0, log((BASE_DELAY + wait) / 100) / Math.LN2)
  const byDelay = 25 * (norm(doublings) - 3 * norm(doublings / 3) + 2)
  const byLoss = (95 * lost) / (lost + 0.251)
  const rating = 93.2 - byDelay - byLoss
  return rating < 0 ? 1 : Math.max(1, 1 + 0.035 * rating + rating * (rating - 60) * (100 - rating) * 7e-6)
}

/** Calls degrade above the first delay and recover at or below the second. The hysteresis prevents flapping. */
export const DEGRADED_DELAY: Millis = 150
export const RECOVERED_DELAY: Millis = 20

/** Voice call quality over the last second. */
export const callQualityMachine = defineMachine({
  title: 'Call quality',
  initial: 'good',
  states: {
    good: { label: 'Calls good', description: 'Voice packets arrive on time.', tone: 'fine' },
    suffering: { label: 'Calls degraded', description: 'Voice packets are delayed or lost.', tone: 'failed' },
  },
  each: { numbers: ['wait:ms', 'quality'] },
  edges: {
    suffers: {
      from: 'good',
      to: 'suffering',
      label: 'if late or lost',
      description: 'Voice packet delay or loss was too high in the last second.',
      rule: `p99 delay is {wait}, with a limit of ${DEGRADED_DELAY} ms; quality is {quality}, with a minimum of ${GOOD_MOS}`,
      message: 'Voice calls degraded because packets were late or lost',
      tone: 'failed',
    },
    recovers: {
      from: 'suffering',
      to: 'good',
      label: 'on time',
      description: 'Voice packet delay and loss stayed low for a full second.',
      rule: `p99 delay {wait} ≤ ${RECOVERED_DELAY} ms and quality {quality} ≥ ${GOOD_MOS}`,
      message: 'Voice calls recovered: p99 delay {wait}',
      tone: 'fine',
    },
  },
})

/** Returns the transition for this delay and quality, if any. NaN means no calls and counts as good. */
export function callQualityTransition(state: typeof callQualityMachine.initial, wait: Millis, quality: number) {
  if (state === 'good') return wait > DEGRADED_DELAY || quality < GOOD_MOS ? 'suffers' : undefined
  return wait > RECOVERED_DELAY || quality < GOOD_MOS ? undefined : 'recovers'
}
