import { stateDiagram } from '../../../src/design/design-slot.ts'
import { circuitBreaker } from '../../../src/labs/circuit-breaker/lab.ts'
import { describeTasks } from '../../tasks/task-contract.ts'

const machine = (...lines: readonly string[]) => ({
  design: stateDiagram('[*] --> Up', 'Up --> Blocked : failure [recent failures >= 5]', ...lines),
})
const REJECTS = 'Blocked : call / reject'
const PROBES = [
  'Blocked --> Trying : after 3 s',
  'Trying : call [calls > 1] / reject',
  'Trying --> Up : success',
  'Trying --> Blocked : failure',
]

const flow = (...lines: readonly string[]) => ({
  design: [
    'flowchart TD',
    '%% setpoint: 2',
    'In --> Bad{failures in a row >= 4?}',
    'Bad -->|No| Go[allow]',
    ...lines,
  ].join('\n'),
})

await describeTasks(circuitBreaker, {
  '1.1': {
    correct: [machine(REJECTS, ...PROBES)],
    mistakes: {
      'the blocking state allows calls': {
        answer: machine(...PROBES),
        says: /^Blocked allows calls, so the backend still receives them/,
      },
      'the breaker never closes': { answer: machine(REJECTS), says: /rejected while the backend was up/ },
      'it closes without a probe': { answer: machine(REJECTS, 'Blocked --> Up : after 3 s'), says: /wasted/ },
    },
  },
  '1.2': {
    correct: [
      flow(
        'Bad -->|Yes| Early{now < next?}',
        'Early -->|Yes| No[reject]',
        'Early -->|No| Try[allow, next = now + 3 s]',
      ),
    ],
    mistakes: {
      'no probe is sent': { answer: flow('Bad -->|Yes| No[reject]'), says: /rejected while the backend was up/ },
      'every request is a probe': { answer: flow('Bad -->|Yes| Try[allow]'), says: /wasted/ },
    },
  },
  '1.3': {
    correct: [{ threads: 2 }],
    mistakes: {
      'a short section without a lock': { answer: { lock: false }, says: /overwrote/, at: [0, 1000] },
      'a long section with more threads': {
        answer: { sectionTime: 10, threads: 16 },
        says: /queue for it/,
        at: [0, 1000],
      },
    },
  },
})
