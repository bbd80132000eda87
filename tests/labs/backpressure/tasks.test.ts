import { stateDiagram } from '../../../src/design/design-slot.ts'
import { backpressure } from '../../../src/labs/backpressure/lab.ts'
import { describeTasks } from '../../tasks/task-contract.ts'

const marks = (high: number, low: number, ...lines: readonly string[]) => ({
  design: stateDiagram(
    '[*] --> Go',
    `Go --> Wait : [size >= ${high}]`,
    `Wait --> Go : [size < ${low}]`,
    ...lines,
    'Wait : item / yellow',
  ),
})
const SHEDS = 'Wait : item [size > 80] / red'

const bands = (yellow: number, red: number) => ({
  design: [
    'flowchart TD',
    `In -->|size > ${red}| Stop[red]`,
    `In -->|size > ${yellow}| Slow[yellow]`,
    'In --> Go[green]',
  ].join('\n'),
})

await describeTasks(backpressure, {
  '4.1': {
    correct: [marks(35, 5, SHEDS)],
    mistakes: {
      'no headroom': {
        answer: marks(98, 10),
        says: /^Too little headroom: green ended at a size of 98, and the first item was rejected at 100/,
      },
      'red is too close to yellow': {
        answer: marks(70, 70, 'Wait : item [size >= 90] / red'),
        says: /^Too little headroom: green ended at a size of 70, and the first item was rejected at (89|90)/,
      },
      'the lesson’s thresholds': { answer: marks(80, 60), says: /the consumer stops.*130 items per second/ },
      'no hysteresis': { answer: marks(30, 30, SHEDS), says: /far below the size that starts it/ },
      'nothing is rejected': { answer: marks(45, 10), says: /Red is never reached/ },
    },
  },
  '4.2': {
    correct: [bands(550, 700)],
    mistakes: {
      'no yellow band': { answer: bands(800, 800), says: /^Too little headroom: green ended at a size of 801/ },
      'yellow comes too early': {
        answer: bands(200, 800),
        says: /^Green ended at a size of \d+, during a burst/,
        at: [1000, 3500],
      },
      'red comes too late': { answer: bands(600, 990), says: /Red begins too late/ },
    },
  },
  '4.3': {
    correct: [{ high: 0.35 }],
    mistakes: {
      'the buffers ignore backpressure': { answer: { obeys: false, high: 0.7 }, says: /never reached the queue/ },
      'the producers ignore it': { answer: { reaction: 'ignore' }, says: /producers ignore its signal/ },
      'no headroom': { answer: { high: 1 }, says: /too little headroom/ },
      'the lesson’s watermark': { answer: { high: 0.8 }, says: /high watermark of 80%/ },
      'the queue signals late': { answer: { high: 0.7 }, says: /must stay below 2 s/ },
    },
  },
})
