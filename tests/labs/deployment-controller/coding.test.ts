import { deploymentController } from '../../../src/labs/deployment-controller/lab.ts'
import { answers } from '../../tasks/code/answers/deployment-controller.ts'
import { describeCodingTask } from '../../tasks/coding-contract.ts'

await describeCodingTask(deploymentController, {
  answers,
  changesSettings: true,
  bugs: {
    'it stops pods that do not exist': {
      replace: ['return { stable: 1 }', 'return { canary: -1 }'],
      rule: 'replicas',
      says: /canary from 0 to/,
    },
    'it stops pods too early': { replace: ['> minReady', '>= minReady'], rule: 'release', says: /minReady is 9/ },
    'it starts with half of the pods': { replace: ['45000, 0.2', '45000, 0.5'], rule: 'gradual', says: /limit is 25%/ },
    'it never reads the errors': {
      replace: ['> errorLimit', '> 1'],
      rule: 'rollback',
      says: /not returned abort: true/,
    },
    'it judges single seconds': { replace: ['[20, 100', '[1, 1'], rule: 'noise', says: /aborted this good release/ },
    'the deadline is too short': {
      replace: ['> progressDeadline', '> 10000'],
      rule: 'readiness',
      says: /aborted this good release/,
    },
    'it ignores restarts': { replace: ['canary.restarts', 'false'], rule: 'crashes', says: /abort/ },
    'old errors count against a new release': {
      replace: ['this.seen = []', '{}'],
      rule: 'again',
      says: /aborted this good release/,
    },
  },
})
