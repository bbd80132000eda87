import { formatCount, type Millis, pluralize } from '../base/units.ts'
import { type Caption, defineCaption, isCalm, joinCaptions, MAX_CAPTION_LENGTH } from '../contract/caption.ts'
import { describeInterception } from '../contract/interception.ts'
import type { AnyLab } from '../contract/lab.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { Numbers } from '../contract/run-state.ts'
import { countOverdue } from '../experiment/condition.ts'
import { createRunState } from '../experiment/run-state.ts'
import type { AnySimulation } from '../sim/simulation.ts'

const hanging = defineCaption(
  'overdue',
  'caution',
  ({ overdueRequests: count }: Numbers<'overdueRequests'>) =>
    `**${formatCount(count, 'requests')} ${pluralize(count, 'is', 'are')} overdue**, with no response yet.`,
)

/** How much playback the caption spends on a dropped or delayed message. */
const INTERCEPTION_NOTICE: Millis = 3000

const intercepted = defineCaption(
  'intercepted',
  'idle',
  ({ addedDelay, message }: { readonly addedDelay: Millis | undefined; readonly message: string | undefined }) =>
    describeInterception({ delay: addedDelay ?? Infinity, message }),
)

/** Adds what the user just did to a message. A caption that reports harm stands alone, because it may have another cause. */
function withInterception(lab: AnyLab, caption: Caption, world: unknown, now: Millis): Caption {
  const latest = lab.interceptions?.(world).at(-1)
  if (!latest || now - latest.time >= INTERCEPTION_NOTICE * playSpeedOf(lab) || !isCalm(caption)) return caption
  const notice = intercepted({
    addedDelay: latest.delay < Infinity ? latest.delay : undefined,
    message: latest.message,
  })
  const joined = joinCaptions(caption, notice)
  return joined.text.length <= MAX_CAPTION_LENGTH ? joined : caption
}

/**
 * Returns the lab's caption. One that reports no trouble while requests are overdue is followed by their number.
 * A sample between two events passes its own time.
 */
export function readCaption(lab: AnyLab, simulation: AnySimulation, now: Millis = simulation.now): Caption {
  const caption = lab.caption({ ...createRunState(lab, simulation), now } as never)
  const overdueRequests = isCalm(caption) ? countOverdue(lab, simulation) : 0
  return overdueRequests === 0
    ? withInterception(lab, caption, simulation.world, now)
    : joinCaptions(caption, hanging({ overdueRequests }))
}
