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
        says: /^Wait signals yellow, but items that are still arriving overflow/,
      },
      'no hysteresis': { answer: marks(40, 40, SHEDS), says: /switches the signal to \w+ too often/ },
      'nothing is rejected': { answer: marks(45, 10), says: /stopped only by red/ },
    },
  },
  '4.2': {
    correct: [bands(550, 700)],
    mistakes: {
      'no yellow band': { answer: bands(800, 800), says: /^The path through “red” signals red/ },
      'yellow comes too early': { answer: bands(200, 800), says: /held back needlessly/, at: [1000, 3500] },
      'red comes too late': { answer: bands(600, 990), says: /stopped only by red/ },
    },
  },
  '4.3': {
    correct: [{ high: 0.35 }],
    mistakes: {
      'the buffers ignore backpressure': { answer: { obeys: false }, says: /never reached the queue/ },
      'the producers ignore it': { answer: { reaction: 'ignore' }, says: /did not stop before it was full/ },
      'the queue signals late': { answer: { high: 0.8 }, says: /p99 latency/ },
    },
  },
})
