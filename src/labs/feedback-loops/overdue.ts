import type { Overdue } from '../../contract/overdue.ts'
import { asFailures, asSuccessRate, countSentBefore, MIN_OVERDUE_AGE } from '../../kits/overdue.ts'
import type { FeedbackWorld } from './model/index.ts'
import type { params } from './params.ts'

/** Requests that hang under a long timeout. */
export const overdue: Overdue<typeof params, FeedbackWorld> = {
  count: ({ requests }, _, now) => countSentBefore(requests, now - MIN_OVERDUE_AGE),
  worstCases: { lost: asFailures, late: asFailures, share: asSuccessRate(({ answered, lost }) => answered + lost) },
}
