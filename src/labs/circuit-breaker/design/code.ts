import { returns } from '../../../contract/design/code-slot.ts'
import type { CodeBinding, CodeEvent } from '../../../design/code/binding.ts'
import type { BreakerWorld } from '../model/world.ts'
import type { BreakerParams } from '../params/index.ts'

type BreakerCodeEvent = CodeEvent<BreakerWorld, BreakerParams>

const permitOrRejection = returns.optional(returns.number)
const breakerState = returns.oneOf('closed', 'open', 'half-open')

const followState = (event: BreakerCodeEvent): void => event.enter(event.object.read('state', breakerState))

/** Reports a call's result with its permit. A call that was sent while the breaker was disabled has none. */
function record(event: BreakerCodeEvent, outcome: string): void {
  const { detail, memory, now, object } = event
  const key = String(detail['call'])
  const permit = memory[key]
  if (permit === undefined) return
  delete memory[key]
  object.call('record', [permit, detail['isIgnored'] ? 'ignored' : outcome, now], returns.anything)
  followState(event)
}

/** Runs a user's `CircuitBreaker`. The binding's memory holds the permit of each call in flight. */
export const code: CodeBinding<BreakerWorld, BreakerParams> = {
  className: 'CircuitBreaker',
  config: ({ failuresToOpen, minimumCalls, openWait, probes, probesToClose, windowCalls }) => ({
    windowSize: windowCalls,
    failureThreshold: failuresToOpen,
    minimumCalls: Math.min(minimumCalls, windowCalls),
    recoveryTimeout: openWait,
    maxProbes: probes || Infinity,
    successThreshold: probesToClose,
  }),
  diagram: {
    states: {
      closed: { label: 'Closed', answers: ['allow'] },
      open: { label: 'Open', answers: ['reject'] },
      'half-open': { label: 'Half-open', answers: ['allow', 'reject'] },
    },
    // The labels name no cause, because only the code knows why its state changed.
    arrows: [
      ['closed', 'open', 'Trips'],
      ['open', 'half-open', 'Starts probing'],
      ['half-open', 'closed', 'Closes'],
      ['half-open', 'open', 'Reopens'],
      ['open', 'closed', 'Resets'],
    ],
  },
  // A new instance must not get the results of calls that it did not allow.
  onStateLost({ memory }) {
    for (const call of Object.keys(memory)) delete memory[call]
  },
  on: {
    call(event) {
      const permit = event.object.call('allow', [event.now], permitOrRejection)
      followState(event)
      if (permit !== undefined) event.memory[String(event.detail['call'])] = permit
      event.decide(permit === undefined ? 'reject' : 'allow')
    },
    success: (event) => record(event, 'success'),
    failure: (event) => record(event, 'failure'),
    reset(event) {
      if (!event.object.has('override')) return
      event.object.call('override', ['closed', event.now], returns.anything)
      followState(event)
    },
  },
}
