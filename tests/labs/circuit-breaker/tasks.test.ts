import { stateDiagram } from '../../../src/design/design-slot.ts'
import { circuitBreaker } from '../../../src/labs/circuit-breaker/lab.ts'
import { describeTasks } from '../../tasks/task-contract.ts'

const machine = (...lines: readonly string[]) => ({
  design: stateDiagram('[*] --> Up', 'Up --> Blocked : failure [recent failures >= 5]', ...lines),
})
const REJECTS = 'Blocked : call / reject'
const ONE_AT_A_TIME = ['Blocked --> Trying : after 2 s', 'Trying : call [in flight >= 1] / reject']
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

const WAITED = 'Bad -->|Yes| Waited{now - lastProbe >= 2 s?}'

await describeTasks(circuitBreaker, {
  '1.1': {
    correct: [machine(REJECTS, ...PROBES)],
    mistakes: {
      'the blocking state allows calls': {
        answer: machine(...PROBES),
        says: /^Blocked allows calls, so the backend still receives them/,
      },
      'the breaker never closes': { answer: machine(REJECTS), says: /rejected while the backend was up/ },
      'it closes without a probe': {
        answer: machine(REJECTS, 'Blocked --> Up : after 3 s'),
        says: /^The breaker entered Up \d+ times while the backend was still down/,
      },
      'a failed probe does not reopen it': {
        answer: machine(REJECTS, ...ONE_AT_A_TIME, 'Trying --> Up : success'),
        says: /^The breaker stayed in Trying after \d+ failed probes/,
        at: [5000, 12_000],
      },
      'a successful probe does not close it': {
        answer: machine(REJECTS, ...ONE_AT_A_TIME, 'Trying --> Blocked : failure'),
        says: /^The breaker stayed in Trying after [\d,]+ successful probes/,
      },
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
      'no probe is sent': { answer: flow('Bad -->|Yes| No[reject]'), says: /never allowed another request/ },
      'the time of a probe is not recorded': {
        answer: flow(WAITED, 'Waited -->|Yes| Go', 'Waited -->|No| No[reject]', 'Probe[lastProbe = now] --> Go'),
        says: /^No request recorded the time of a probe/,
        at: [41_000, 72_000],
      },
      'Yes and No are swapped': {
        answer: flow(WAITED, 'Waited -->|Yes| No[reject]', 'Waited -->|No| Probe[lastProbe = now] --> Go'),
        says: /never allowed another request/,
      },
      'a question lacks an arrow': {
        answer: flow(WAITED, 'Waited -->|Yes| Probe[lastProbe = now] --> Go'),
        says: /stopped at a question that has no arrow/,
      },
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
