import { stateDiagram } from '../../../src/design/design-slot.ts'
import { healthChecks } from '../../../src/labs/health-checks/lab.ts'
import { describeTasks } from '../../tasks/task-contract.ts'

const machine = (...lines: readonly string[]) => ({
  design: stateDiagram('[*] --> Serving', 'Benched : asked / out', ...lines),
})
const FAILS = 'Serving --> Benched : fail'
const TIMES_OUT = 'Serving --> Benched : timeout [in a row >= 4]'
const RETURNS = 'Benched --> Serving : pass [in a row >= 2]'

await describeTasks(healthChecks, {
  '7.1': {
    correct: [{ readyReads: 'critical' }],
    mistakes: {
      'a critical cache': { answer: { cacheCritical: true }, says: /cache check is critical/, at: [2000, 10_000] },
      'a critical cache that no probe reads': {
        answer: { cacheCritical: true, readyReads: 'own' },
        says: /still serve every request/,
        at: [2000, 5000],
      },
      'liveness reads dependencies': { answer: { liveReads: 'critical' }, says: /cannot repair the database/ },
      'nothing is critical': { answer: { dbCritical: false, apiCritical: false }, says: /still responds with 200/ },
    },
  },
  '7.2': {
    correct: [machine(FAILS, TIMES_OUT, RETURNS)],
    mistakes: {
      'timeouts are ignored': {
        answer: machine(FAILS, RETURNS),
        says: /Serving keeps .* time out/,
        at: [3000, 18_000],
      },
      'failures are ignored': { answer: machine(TIMES_OUT, RETURNS), says: /Serving keeps .* checks fail/ },
      'no replica returns': { answer: machine(FAILS, TIMES_OUT), says: /checks pass\. No arrow leaves Benched/ },
      'one lost probe removes a replica': {
        answer: machine(FAILS, 'Serving --> Benched : timeout', RETURNS),
        says: /probe was lost/,
      },
      'every replica is removed': { answer: machine('Serving --> Benched : pass'), says: /although its checks pass/ },
    },
  },
  '7.3': {
    correct: 'Each cell has one correct option.',
    mistakes: {
      'a degraded service is not ready': { answer: { 'search10.ready': '503' }, says: /stays in rotation/ },
      'liveness follows the status': { answer: { 'orders10.live': '503' }, says: /would not repair a dependency/ },
      'two minor failures add up': { answer: { 'search20.status': 'Unhealthy' }, says: /However many/ },
    },
  },
})
