import { VERSION_MARKER } from '../../../contract/design/design-slot.ts'
import type { LessonScreen } from '../../../contract/lesson-step.ts'
import { defineTableTask } from '../../../course/model/table-task.ts'
import type { CourseTask } from '../../../course/model/task-kinds.ts'
import { stateDiagram } from '../../../design/design-slot.ts'
import type { params } from '../params/index.ts'
import { scalesAgain, scalesDown, scalesUp, toleratesLag, waits } from './diagram-requirements.ts'
import { matrixTable } from './matrix-table.ts'

type P = typeof params

const fleet: LessonScreen<P> = { metrics: ['actions', 'servedShare'], chart: 'instances' }

const flowchart = (...edges: readonly string[]): string =>
  [
    'flowchart TD',
    VERSION_MARKER,
    'Reading --> Cooling{now < cooldownEnd?}',
    'High{CPU > 80%?}',
    'Low{CPU < 30%?}',
    'Up[add] --> Wait[cooldownEnd = now + 2 min]',
    'Down[remove] --> Wait',
    'Keep[hold]',
    ...edges,
  ].join('\n  ')

const states = [
  VERSION_MARKER,
  '[*] --> Stable',
  'ScalingUp : entry / add',
  'ScalingDown : entry / remove',
  'Cooldown : evaluation / hold',
  'Stable --> ScalingUp : evaluation [CPU > 80%]',
  'Stable --> ScalingDown : evaluation [CPU < 30%]',
]

export const tasks: readonly CourseTask<P>[] = [
  {
    key: '5.1',
    kind: 'diagram',
    problem:
      'This flowchart runs every 15 s with the latest CPU reading. It has three questions and three decisions, and ' +
      'each scaling decision starts a **cooldown**. Draw arrows between them, so that the instances follow a load ' +
      'peak of about six minutes.',
    starter: { design: flowchart() },
    // Progress is stored by the design slot's keys, so each of them belongs to one task only.
    requirements: [scalesUp, scalesDown, { ...waits, key: 'wait' }, scalesAgain],
    hints: [
      'Each question needs a Yes arrow and a No arrow. The first one asks whether a cooldown is still running.',
      'During a cooldown the last action has not taken effect yet, so hold. Otherwise look at the CPU.',
      'Ask whether CPU is high: Yes adds. If not, ask whether it is low: Yes removes and No holds.',
    ],
    hintsFor: { remove: [3], wait: [2] },
    reference: {
      design: flowchart(
        'Cooling -->|Yes| Keep',
        'Cooling -->|No| High',
        'High -->|Yes| Up',
        'High -->|No| Low',
        'Low -->|Yes| Down',
        'Low -->|No| Keep',
      ),
    },
    explanation:
      'Between the two thresholds the autoscaler holds, so an ordinary reading changes nothing. CPU stays high until ' +
      'a new instance is ready, and the cooldown keeps that one shortage from being corrected several times.',
    screen: fleet,
    speed: 20,
  },
  {
    key: '5.2',
    kind: 'diagram',
    problem:
      'This autoscaler adds one instance on entering **ScalingUp**, removes one on entering **ScalingDown**, and ' +
      'otherwise holds. It never leaves those states. Lead it back to Stable, so that it keeps following the load ' +
      'without **flapping**, even if instances start slowly or metrics arrive late.',
    starter: { design: stateDiagram(...states) },
    requirements: [{ ...scalesUp, key: 'rise' }, { ...scalesDown, key: 'follow' }, waits, toleratesLag, scalesAgain],
    hints: [
      'If the autoscaler returns to Stable before its action shows in the metrics, ' +
        'it reacts to the same problem again.',
      'An arrow can wait until the scaling action completes. Late metrics show its effect only some time after that.',
      'Lead both scaling states to Cooldown when the action completes. ' +
        'Return from Cooldown to Stable with a timer of about 60 s.',
    ],
    hintsFor: { cooldown: [2, 3], lag: [2, 3] },
    reference: {
      design: stateDiagram(
        ...states,
        'ScalingUp --> Cooldown : ready',
        'ScalingDown --> Cooldown : ready',
        'Cooldown --> Stable : after 60 s',
      ),
    },
    explanation:
      'Waiting for the action to complete covers the startup time, however long it is. The cooldown then covers the ' +
      'metric lag. Only after both does a CPU reading describe the new instance count, ' +
      'so each action is judged before the next.',
    screen: fleet,
    speed: 20,
  },
  defineTableTask({
    key: '5.3',
    problem:
      'CPU alone does not say how much capacity is missing. This autoscaler uses a **decision matrix** of three ' +
      'metrics, and evaluates it every two minutes. For each evaluation, choose the action that the matrix asks for, ' +
      'and enter the number of instances afterwards.',
    table: matrixTable,
    hints: [
      'Try the rules in order. A rule with three conditions applies only if all three hold.',
      'The matrix asks for an action at every evaluation. During a cooldown, the autoscaler skips that action.',
      'The first scale-up is at 2 min, so its cooldown lasts until 5 min. Carry the instance count from row to row.',
    ],
    explanation:
      'High memory and a high request rate confirm an overload and earn a larger step. A moderate CPU reading ' +
      'removes an instance only if the other metrics agree. ' +
      'The cooldown is a separate check: it skips the action at 4 min.',
    screen: { picture: 'matrix', metrics: [], chart: 'instances' },
    speed: 20,
  }),
]
