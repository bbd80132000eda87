import { returns } from '../../../contract/design/code-slot.ts'
import type { CodeBinding, CodeEvent } from '../../../design/code/binding.ts'
import type { HealthWorld } from '../model/world.ts'
import type { HealthParams } from '../params/index.ts'

const checkStatus = returns.oneOf('unknown', 'pass', 'fail')

const record =
  (result: string) =>
  ({ object }: CodeEvent<HealthWorld, HealthParams>): void => {
    object.call('record', [result], returns.anything)
  }

/** Runs one instance of a user's `Check` per replica. Replicas start in rotation, so only 'fail' takes one out. */
export const code: CodeBinding<HealthWorld, HealthParams> = {
  className: 'Check',
  config: ({ lbFall, lbRise }) => ({ rise: lbRise, fall: lbFall }),
  diagram: {
    states: {
      unknown: { label: 'Unknown', answers: ['in rotation'] },
      pass: { label: 'Passing', answers: ['in rotation'] },
      fail: { label: 'Failing', answers: ['out'] },
    },
    // The labels name no cause, because only the code knows why its status changed.
    arrows: [
      ['unknown', 'pass', 'Stays in'],
      ['unknown', 'fail', 'Removed'],
      ['pass', 'fail', 'Removed'],
      ['fail', 'pass', 'Readmitted'],
    ],
  },
  on: {
    asked(event) {
      const status = event.object.read('status', checkStatus)
      event.enter(status)
      event.decide(status === 'fail' ? 'out' : 'in rotation')
    },
    pass: record('pass'),
    fail: record('fail'),
    timeout: record('timeout'),
  },
}
