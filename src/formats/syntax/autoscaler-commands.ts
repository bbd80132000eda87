// Rewrites `kubectl autoscale`, and the output of `kubectl describe hpa` and `get hpa`, as the `spec` of an HPA.
import type { Fields } from './fields.ts'

/** The settings of the first autoscaler in a kubectl command or its output. */
interface Autoscaler {
  readonly min: string | undefined
  readonly max: string | undefined
  /** The CPU target as a percentage. Undefined for the default. */
  readonly cpu: string | undefined
  /** The memory target as a percentage, or as an amount with its unit. */
  readonly memory: string | undefined
  /** Custom and external metrics, as in a manifest. */
  readonly others?: readonly Fields[]
  readonly behavior?: Fields | undefined
  /** A sentence for the user about a value that the text did not state and that had to be assumed. */
  readonly assumption?: string | undefined
}

/** Matches a command up to its end: the next command, or a line that does not continue it. */
const AUTOSCALE = /\bautoscale\s(?:\\\n|\n(?=[ \t]*--)|[^\n;&|]){0,1000}/g

/** Reads `kubectl autoscale deployment web --cpu-percent=50 --min=1 --max=10`. */
function readCommand(text: string): Autoscaler | undefined {
  const command = text.match(AUTOSCALE)?.find((each) => /--max[= ]/.test(each)) ?? ''
  const [, min] = /--min[= ](\S+)/.exec(command) ?? []
  const [, max] = /--max[= ](\S+)/.exec(command) ?? []
  const [, cpu] = /--cpu(?:-percent[= ]|[= ](?=\d+%))([^\s%]+)/.exec(command) ?? []
  const [, memory] = /--memory[= ](\d+(?=%)|\d+[kKMG]i?\b)/.exec(command) ?? []
  return max && (cpu || !/--cpu\b/.test(command)) && (memory || !/--memory\b/.test(command))
    ? { min, max, cpu, memory }
    : undefined
}

const POLICY = /Type: (\w+) +Value: (\d+) +Period: (\d+) seconds/g

/** Reads the lines below `Scale Up:` or `Scale Down:`. */
function readRules(description: string, direction: 'Up' | 'Down'): Fields | undefined {
  const [, rest] = description.split(`Scale ${direction}:`)
  if (rest === undefined) return undefined
  const [block = ''] = rest.split(/Scale (?:Up|Down):/)
  const [, window] = /Stabilization Window: (\d+) seconds/.exec(block) ?? []
  const policies = [...block.matchAll(POLICY)].map(([, type, value, period]) => ({
    type,
    value: Number(value),
    periodSeconds: Number(period),
  }))
  return {
    stabilizationWindowSeconds: window && Number(window),
    selectPolicy: /Select Policy: (\w+)/.exec(block)?.[1],
    policies: policies.length > 0 ? policies : undefined,
  }
}

/** Matches a custom or external metric: `"http_requests" on pods: 12 / 100`. */
const NAMED_METRIC = /^ *"([^"\n]{1,200})"(.{0,200}):.{0,100}\/ (\S+) *$/gm

const readNamedMetrics = (description: string): readonly Fields[] =>
  [...description.matchAll(NAMED_METRIC)].map(([, name, kind = '', value]) => {
    const target = /on pods|average/.test(kind)
      ? { type: 'AverageValue', averageValue: value }
      : { type: 'Value', value }
    return { type: 'External', external: { metric: { name }, target } }
  })

/** Reads `kubectl describe hpa`: `resource cpu on pods (as a percentage of request): 0% (1m) / 80%`. */
function readDescription(text: string): Autoscaler | undefined {
  const description = text.split(/^ *Name: /m).find((each) => each.includes('Max replicas:')) ?? ''
  const [, min] = /^ *Min replicas:\s+(\d+)/m.exec(description) ?? []
  const [, max] = /^ *Max replicas:\s+(\d+)/m.exec(description) ?? []
  const [, cpu] = /resource cpu on pods .{0,200}\/ (\d+)%/.exec(description) ?? []
  const [, memory] = /resource memory on pods\b.{0,200}\/ (\d+(?=%)|\d+[kKMG]i?\b)/.exec(description) ?? []
  const others = readNamedMetrics(description)
  const isRead = cpu || (memory && !description.includes('resource cpu'))
  const scaleUp = readRules(description, 'Up')
  const scaleDown = readRules(description, 'Down')
  return max && isRead
    ? { min, max, cpu, memory, others, behavior: (scaleUp ?? scaleDown) && { scaleUp, scaleDown } }
    : undefined
}

/** Matches a row that was copied without the header, by its reference and the CPU target that follows it. */
const LONE_ROW = / (?:Deployment|StatefulSet|ReplicaSet|Rollout)\/\S{1,253} +((?:\w+: )?(?:\d+%|<unknown>)\/.{0,1000})/

/** Reads the first row of `kubectl get hpa`: `web  Deployment/web  cpu: 250%/50%  1  10  1  18s`. */
function readTable(text: string): Autoscaler | undefined {
  const [, row = ''] = /\bMAXPODS\b.{0,200}\n(.{0,1000})/.exec(text) ?? LONE_ROW.exec(text) ?? []
  const [, min, max] = /\s(\d+) +(\d+)(?:\s|$)/.exec(row) ?? []
  const targets = [...row.matchAll(/(?:(\w+): )?(?:\d+%|<unknown>)\/(\d+)%/g)]
  const unlabeled = targets.filter(([, label]) => label === undefined)
  // Older versions of kubectl print no labels, and the API server moves the CPU metric to the end of the list.
  const [, label, cpu] = targets.find(([, name]) => name === 'cpu') ?? unlabeled.at(-1) ?? []
  const [, , memory] = targets.find(([, name]) => name === 'memory') ?? unlabeled.at(-2) ?? []
  const assumption =
    label === undefined && unlabeled.length > 1
      ? `The targets have no labels, so the last one (${cpu}%) was taken for CPU, and the one before for memory. ` +
        'To be sure, import the manifest.'
      : undefined
  return max && (cpu || (memory && !row.includes('cpu:'))) ? { min, max, cpu, memory, assumption } : undefined
}

const findAutoscaler = (text: string): Autoscaler | undefined =>
  readCommand(text) ?? readDescription(text) ?? readTable(text)

function toResourceMetric(name: string, value: string): string {
  const target = /^\d+[kKMG]i?$/.test(value) ? 'AverageValue, averageValue' : 'Utilization, averageUtilization'
  return `{ type: Resource, resource: { name: ${name}, target: { type: ${target}: ${value} } } }`
}

/** Returns the keys of the first HPA's `spec`. A text without a readable CPU or memory target is returned unchanged. */
export function readAutoscalerCommand(text: string): string {
  const found = findAutoscaler(text)
  if (!found) return text
  const { behavior, cpu, max, memory, min, others = [] } = found
  const metrics = [
    ...Object.entries({ cpu, memory }).flatMap(([name, target]) => (target ? toResourceMetric(name, target) : [])),
    ...others.map((metric) => JSON.stringify(metric)),
  ]
  const lines = [
    min && `minReplicas: ${min}`,
    `maxReplicas: ${max}`,
    metrics.length > 0 && `metrics: [${metrics.join(', ')}]`,
    behavior && `behavior: ${JSON.stringify(behavior)}`,
  ]
  return lines.filter(Boolean).join('\n')
}

/** Returns the notice for a text that `readAutoscalerCommand` has rewritten. */
export function describeAutoscalerCommand(text: string): string {
  const { assumption, behavior } = findAutoscaler(text) ?? {}
  const parts = behavior ? 'the replica limits, the targets and the behavior' : 'the replica limits and the targets'
  return [`Only ${parts} of the first autoscaler were read.`, assumption].filter(Boolean).join(' ')
}
