import { returns } from '../../../contract/design/code-slot.ts'
import type { CodeBinding } from '../../../design/code/binding.ts'
import type { LimiterWorld } from '../model/world.ts'
import type { LimiterParams } from '../params/index.ts'

/** Runs a user's `TokenBucket`. One instance serves all users, and the key names the user. */
export const code: CodeBinding<LimiterWorld, LimiterParams> = {
  className: 'TokenBucket',
  config: ({ capacity, refill }) => ({ capacity, refillRate: refill }),
  isShared: true,
  diagram: {
    isFlowchart: true,
    states: {
      request: { label: 'Request arrives', answers: [] },
      call: { label: 'allow(key, now, cost)', answers: [], isQuestion: true },
      allow: { label: 'Allow request', answers: ['allow'] },
      reject: { label: 'Reject with 429', answers: ['reject'] },
    },
    arrows: [
      ['request', 'call', ''],
      ['call', 'allow', 'true'],
      ['call', 'reject', 'false'],
    ],
  },
  on: {
    request(event) {
      const { member, now, object, params } = event
      const answer = object.call('allow', [`user-${member + 1}`, now, params.cost], returns.boolean)
        ? 'allow'
        : 'reject'
      event.enter(answer)
      event.decide(answer)
    },
  },
}
