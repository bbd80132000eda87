import type { Millis } from '../../../base/units.ts'
import { type CaptionOf, defineCaption, defineResponse, inPast } from '../../../contract/caption.ts'
import { selectedBranch } from '../diagrams/algorithm-flow.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { limiterIndex } from '../model/lanes.ts'
import { levelNow } from '../model/levels.ts'
import { roundLength } from '../model/schedule.ts'
import type { LimiterParams } from '../params/index.ts'
import { getQuotaStatus } from '../view/quota-status.ts'
import { findDecision, type LimiterRunState } from './limiters.ts'

/** A limiter counts as rejecting for this long after a rejection. It spans the gap between the bursts of Play. */
export const REJECTION_WINDOW: Millis = 4500

/** Under sparser traffic it lasts for this many calls, or a little longer than the gap between bursts. */
const NOTICE_CALLS = 9
const NOTICE_ROUNDS = 1.125

function noticeDuration(settings: LimiterParams): Millis {
  const { background, pattern, patternCalls, patternRate } = settings
  const hasRounds = pattern === 'bursts' || pattern === 'straddler'
  const rate = background + (hasRounds || pattern === 'none' ? 0 : patternRate)
  if (hasRounds && patternCalls > 0) return Math.max(REJECTION_WINDOW, NOTICE_ROUNDS * roundLength(settings))
  return Math.max(REJECTION_WINDOW, rate > 0 ? (1000 * NOTICE_CALLS) / rate : 0)
}

/** Under steady overload, quota returns between two rejections. After this time without one, it counts as recovered. */
const RECOVERY_TIME: Millis = 1000

/** Why each limiter allows calls, and why it rejects them. */
const reasons: Readonly<Record<LimiterParams['focus'] | 'local', readonly [allows: string, rejects: string]>> = {
  tokenBucket: ['Each call finds a token in the bucket', 'Some calls found **no token left** and were rejected.'],
  fixedWindow: [
    'The window’s count is within the limit',
    'The count reached the **limit**, so calls were rejected for the rest of that window.',
  ],
  slidingLog: [
    'The log has room for each call’s timestamp',
    'The log became **full**, so calls were rejected unless an old timestamp had expired.',
  ],
  slidingCounter: [
    'The estimated count is within the limit',
    'The estimate from this window and the previous one reached the **limit**, so calls were rejected.',
  ],
  leakyQueue: [
    'The queue is empty',
    'The queue became **full**, so further calls were rejected. Queued calls leave at a constant rate.',
  ],
  leakyMeter: [
    'Each call fits in the draining bucket',
    'The bucket became **full**, so calls beyond the rate at which it drains were rejected.',
  ],
  gcra: [
    'Each call is within the burst tolerance',
    'Calls came **too early** for their theoretical arrival time, so they were rejected.',
  ],
  distributed: [
    'The gateways’ shared count is within the limit',
    'The shared count reached the **limit**, so the gateways rejected calls.',
  ],
  local: [
    'Each gateway’s own count is within its limit',
    'A gateway reached its **local limit** and rejected calls, whatever the others had left.',
  ],
  hybrid: [
    'The burst, sustained and IP limits all have quota',
    'One of the burst, sustained and IP limits ran **out of quota**, so calls were rejected.',
  ],
  gates: [
    'Every tier has quota',
    'One tier ran **out of quota**, so calls were rejected, whatever the other tiers had left.',
  ],
}

type Selected = { readonly rule: keyof typeof reasons }

const allowing = defineCaption(
  'allowing',
  'fine',
  ({ rule }: Selected) => `${reasons[rule][0]}, so every call is **allowed**.`,
)

type Rejecting = Selected & {
  readonly inOutage: boolean
  /** Set once the limiter would allow a call again, which the picture then shows. */
  readonly recovery: 'refilling' | 'allowing' | 'none'
}

const recoveries: Readonly<Record<Rejecting['recovery'], string>> = {
  refilling: ' The bucket is now **refilling**.',
  allowing: ' There is room for calls again.',
  none: '',
}

const rejecting = inPast(
  defineResponse('rejecting', 'caution', ({ rule, inOutage, recovery }: Rejecting) =>
    inOutage
      ? 'The gateways **failed closed** and rejected calls while the shared server was down.'
      : reasons[rule][1] + recoveries[recovery],
  ),
)
export const usedUp = defineCaption(
  'usedUp',
  'caution',
  () => 'The quota is **used up**, so a call would be rejected now.',
)
export const queueing = defineCaption(
  'queueing',
  'caution',
  () => 'Calls **wait** in the queue, which releases them at a constant rate.',
)

const kinds = [allowing, queueing, rejecting, usedUp]

/** Whether a caption of this kind says no more than what the selected limiter is doing. */
export const isAboutSelected = (kind: string | undefined): boolean => kinds.some((each) => each.kind === kind)

function findRecovery({ now, params: settings, world }: LimiterRunState, lane: number): Rejecting['recovery'] {
  if (now - world.rejectedAt[lane]! < RECOVERY_TIME || getQuotaStatus(world, settings, lane, now).wait > 0)
    return 'none'
  return settings.focus === 'tokenBucket' && levelNow(world, lane, now) < settings.capacity - 1
    ? 'refilling'
    : 'allowing'
}

/** Explains what the selected limiter is doing now. */
export function describeSelected(run: LimiterRunState): CaptionOf<(typeof kinds)[number]> {
  const { now, params: settings, world } = run
  const rule = selectedBranch(settings) === 'local' ? 'local' : settings.focus
  const lane = limiterIndex[settings.focus]
  if (now - world.rejectedAt[lane]! < noticeDuration(settings)) {
    const rejection = findDecision(run, 'rejects')
    const inOutage = rejection?.part === partRegistry.parts.algorithm['outageRejects']
    // Each limiter rejects for its own reason, so a switch between them is announced.
    return { ...rejecting({ rule, inOutage, recovery: findRecovery(run, lane) }, rejection), variant: rule }
  }
  const event = findDecision(run, 'allows')
  if (getQuotaStatus(world, settings, lane, now).wait > REJECTION_WINDOW) return usedUp({}, event)
  return settings.focus === 'leakyQueue' && levelNow(world, lane, now) > 0
    ? queueing({}, event)
    : allowing({ rule }, event)
}
