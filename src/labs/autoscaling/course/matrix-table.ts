import { formatCount, formatDuration, formatNumber, formatPercent, type Millis } from '../../../base/units.ts'
import type { TableDeclaration, TableRow } from '../../../course/model/table-task.ts'
import { defaultMatrixConfig, type MatrixRow, matrixChange, matrixRows } from '../../../engines/autoscaling/matrix.ts'
import { type DecisionRecord, lastDecision } from '../model/decision-log.ts'
import type { ScalingWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'

const PERIOD: Millis = 120_000
const limits = { startInstances: 5, cooldownUp: 180_000, cooldownDown: 0 }
const { fewRequests, fullMemory, heavyCpu, idleCpu, lowCpu, lowMemory, manyRequests } = defaultMatrixConfig

/** The load before each evaluation. Together they match every row of the matrix. */
const phases = [
  { rate: 1125 },
  { rate: 1540, memoryAtRest: 0.65 },
  { rate: 1610 },
  { rate: 900 },
  { rate: 850, memoryAtRest: 0.2 },
  { rate: 450 },
]

function actionOf(row: MatrixRow): string {
  const change = matrixChange[row]
  return change === 0 ? 'Hold' : `${change > 0 ? 'Add' : 'Remove'} ${Math.abs(change)}`
}

const cpuIsHigh = `CPU is above ${formatPercent(heavyCpu)}`

const reasons: Readonly<Record<MatrixRow, string>> = {
  overloaded: `${cpuIsHigh}, and memory and request rate are high too. The first matching rule applies, even in a cooldown.`,
  busy: `${cpuIsHigh}, but the largest step needs high memory and a high request rate as well.`,
  idle: `CPU is below ${formatPercent(idleCpu)}. That rule comes before the one for three low metrics, so it applies.`,
  quiet: `CPU is not below ${formatPercent(idleCpu)}, but all three metrics are low.`,
  between: 'CPU alone is neither high nor idle, and not all three metrics are low, so none of the four rules matches.',
}

function explainCount({ current, left, outcome, wanted }: DecisionRecord): string {
  const before = `There were ${formatCount(current, 'instances')} before this evaluation`
  if (outcome === 'skipped')
    return `${before}. The last scale-up’s cooldown has ${formatDuration(left)} left, so the action is skipped.`
  if (wanted === current) return `${before}, and the matrix asks for no change.`
  return `${before}. No cooldown is running, so the matrix action is applied.`
}

const evaluationAt = (at: Millis): TableRow<typeof params, ScalingWorld> => ({
  key: `minute${at / 60_000}`,
  label: formatDuration(at),
  readings: [
    {
      at,
      read: ({ world }) => {
        const decision = lastDecision(world.decisionLog)!
        const row = decision.why as MatrixRow
        return {
          cpu: formatPercent(decision.cpu),
          memory: formatPercent(decision.memory),
          requests: `${formatNumber(Math.round(decision.rps / decision.current))}/s`,
          action: { value: actionOf(row), explanation: reasons[row] },
          instances: { value: decision.desired, explanation: explainCount(decision) },
        }
      },
    },
  ],
})

/** Six evaluations of the decision matrix, one of which falls in a cooldown. */
export const matrixTable: TableDeclaration<typeof params, ScalingWorld> = {
  caption: 'Evaluations of the decision matrix',
  facts: [
    `${actionOf('overloaded')} if CPU > ${formatPercent(heavyCpu)}, memory ≥ ${formatPercent(fullMemory)} and ` +
      `requests ≥ ${manyRequests}/s. Otherwise ${actionOf('busy').toLowerCase()} if CPU > ${formatPercent(heavyCpu)}.`,
    `${actionOf('idle')} if CPU < ${formatPercent(idleCpu)}. Otherwise ${actionOf('quiet').toLowerCase()} if CPU ≤ ` +
      `${formatPercent(lowCpu)}, memory ≤ ${formatPercent(lowMemory)} and requests < ${fewRequests}/s.`,
    `The service starts with ${limits.startInstances} instances. Each scale-up starts a cooldown of ` +
      `${formatDuration(limits.cooldownUp)}. A scale-down starts none.`,
  ],
  rowHeading: 'Time',
  columns: [
    { kind: 'given', key: 'cpu', label: 'CPU' },
    { kind: 'given', key: 'memory', label: 'Memory' },
    { kind: 'given', key: 'requests', label: 'Requests per instance' },
    {
      kind: 'choice',
      key: 'action',
      label: 'Matrix action',
      options: matrixRows.toSorted((a, b) => matrixChange[b] - matrixChange[a]).map(actionOf),
    },
    { kind: 'number', key: 'instances', label: 'Instances afterwards', unit: 'instances' },
  ],
  scenario: {
    preset: 'morning',
    set: {
      ...limits,
      ...phases[0],
      policy: 'matrix',
      loadShape: 'steady',
      arrivals: 'even',
      metricNoise: 0,
      evaluatePeriod: PERIOD,
    },
    acts: phases.map((set, index) => ({ at: index * PERIOD + 30_000, set })).slice(1),
  },
  until: phases.length * PERIOD,
  rows: phases.map((_, index) => evaluationAt((index + 1) * PERIOD)),
}
