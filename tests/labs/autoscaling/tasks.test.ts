import { stateDiagram } from '../../../src/design/design-slot.ts'
import { autoscaling } from '../../../src/labs/autoscaling/lab.ts'
import { describeTasks } from '../../tasks/task-contract.ts'

const flow = (...lines: readonly string[]) => ({ design: ['flowchart TD', '%% setpoint: 2', ...lines].join('\n') })
const THRESHOLDS = [
  'Busy{CPU > 80%?} -->|Yes| More[add]',
  'Busy -->|No| Idle{CPU < 30%?}',
  'Idle -->|Yes| Fewer[remove]',
]

const machine = (...lines: readonly string[]) => ({
  design: stateDiagram(
    '[*] --> Watching',
    'Watching --> Acted : evaluation [CPU > 80%] / add',
    'Watching --> Acted : evaluation [CPU < 30%] / remove',
    ...lines,
  ),
})

await describeTasks(autoscaling, {
  '5.1': {
    correct: [flow('In --> Pending{starting > 0?}', 'Pending -->|No| Busy', ...THRESHOLDS)],
    mistakes: {
      'no cooldown check': { answer: flow(...THRESHOLDS), says: /another is still starting/, at: [60_000, 360_000] },
      'no scale-down': { answer: flow(THRESHOLDS[0]!), says: /idle instances/, at: [360_000, 900_000] },
      'removing without a threshold': {
        answer: flow('In --> Wait{now < next?}', 'Wait -->|No| Fewer[remove, next = now + 5 min]'),
        says: /removes instances that the load needs/,
      },
      'always adding': { answer: flow('In --> More[add]'), says: /before the load has risen/, at: [0, 15_000] },
    },
  },
  '5.2': {
    correct: [machine('Acted --> Watching : after 110 s')],
    mistakes: {
      'the cooldown never ends': { answer: machine(), says: /Acted removes nothing .* No arrow leaves Acted/ },
      'the cooldown is shorter than the startup': {
        answer: machine('Acted --> Watching : after 20 s'),
        says: /still starting/,
      },
      'no cooldown after the startup': {
        answer: machine('Acted --> Watching : ready'),
        says: /reading is out of date/,
      },
    },
  },
  '5.3': {
    correct: [{ 'minute2.instances': ' 7 instances ' }],
    mistakes: {
      'the cooldown is ignored': { answer: { 'minute4.instances': '10' }, says: /cooldown has 1 min left/ },
      'only CPU is read': { answer: { 'minute8.action': 'Remove 1' }, says: /not all three metrics are low/ },
    },
  },
})
