import type { ProjectOptions } from '../../../design/code/project.ts'
import type { ChainParams } from '../params/index.ts'

/** The class takes the place of timeouts, deadline checks and the retry policy. */
export const projectOptions: ProjectOptions<ChainParams> = {
  needs: {
    rules: 'own',
    begins: 'anything',
    passesDeadline: false,
    timeouts: 'equal',
    retryAttempts: 0,
    budget: 'none',
    hedgeAfter: 0,
    breaker: false,
    throttle: false,
  },
  replacedSettings: ['callTimeout', 'perAttempt', 'totalTimeout'],
  unchecked: ['attempts', 'budget', 'deadline'],
  parts: {
    'call.begins': { description: 'A worker was free, and shouldStart() returned true.' },
    'retry.noMore': { description: 'onFailure() gave up, or the call has used all its attempts.' },
    'retry.inTime': { description: 'Your code decides whether enough time is left.' },
    'retry.paid': { message: 'Your code retries call {call}', description: 'onFailure() returned a backoff.' },
    'retry.held': { message: 'Your code gives up on call {call}', description: 'timeout() returned 0 or less.' },
  },
}
