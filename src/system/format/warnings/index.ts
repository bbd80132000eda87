import { isAlias, isMap, isNode, isScalar, isSeq, LineCounter, parseDocument } from 'yaml'
import { searchBreadthFirst } from '../../../base/graph.ts'
import type { SpecDiagnostic } from '../../../contract/system/lab.ts'
import { checkClosedLoop } from '../../mechanisms/closed-loop/format.ts'
import { sourceRate } from '../../mechanisms/closed-loop/settings.ts'
import { callFormats, trafficFormats, warnAboutMechanisms } from '../../mechanisms/formats.ts'
import { checkAssumedStartupProbe } from '../../mechanisms/health-probes/format.ts'
import { checkQueue } from '../../mechanisms/queue/format.ts'
import { checkTransaction } from '../../mechanisms/transaction/format.ts'
import type { Path } from '../address.ts'
import { visitAliases } from '../aliases.ts'
import {
  callsOfOperation,
  indexOperations,
  listCheckedCalls,
  type Operation,
  operationsOf,
  queueNames,
  targetKey,
} from '../operations.ts'
import { trafficKey } from '../settings.ts'
import type { ClientSpec, FaultSpec, ServiceSpec, SystemSpec } from '../types.ts'
import { pathOf } from '../write.ts'
import { checkClient } from './call.ts'
import { checkConnections } from './connections.ts'
import type { Finding } from './finding.ts'
import { createInbound, inboundOfCall, inboundOfClients } from './inbound.ts'
import { checkFrequency, checkOperation } from './operation.ts'
import { checkService } from './service.ts'

/** A valid setting that cannot have an effect. Its message names the service, call or traffic source. */
export interface SpecWarning extends SpecDiagnostic {
  /** The scope (service, call, queue or traffic) to select in the UI to show the setting, if there is one. */
  readonly scope: string | undefined
}

interface Unlocated extends Pick<SpecWarning, 'message' | 'scope'> {
  readonly path: Path
  /** With `path`, this identifies the warning whatever its wording. Absent means that the setting has no effect. */
  readonly kind?: string | undefined
  /** The parameter keys that it advises changing. */
  readonly keys?: readonly string[]
}

/** The value with which a fault changes nothing. */
const neutralValues: Partial<Record<FaultSpec['kind'], number>> = { slow: 1, errors: 0, spike: 1 }

function describeFault({ faults, services }: SystemSpec, fault: FaultSpec): string | undefined {
  const { at, kind, service, value } = fault
  const affected = services
    .filter(({ name }) => name === service)
    .flatMap(operationsOf)
    .filter(({ name }) => fault.operation === undefined || name === fault.operation)
  if (kind === 'slow' && affected.every(({ serviceTime }) => serviceTime === 0))
    return 'The fault has no effect: “slow” multiplies the service time, which is 0.'
  const replacesOther = faults.some((it) => it !== fault && it.kind === kind && it.service === service && it.at <= at)
  return value === neutralValues[kind] && !replacesOther ? `The fault has no effect: “${kind}” is ${value}.` : undefined
}

const toWarnings = (spec: SystemSpec, prefix: string, scope: string, findings: readonly Finding[]): Unlocated[] =>
  findings.flatMap((finding) => {
    if (!finding) return []
    const [key, message, advice] = finding
    const keys = (advice?.keys ?? [key]).map((advised) => `${prefix}.${advised}`)
    const path = pathOf(`${prefix}.${key}`, queueNames(spec))
    return { path, scope, message: `${prefix}: ${message}`, kind: advice?.kind, keys }
  })

function findInQueuesAndFaults(spec: SystemSpec): Unlocated[] {
  const operations = indexOperations(spec)
  const queues = (spec.queues ?? []).flatMap((queue) =>
    toWarnings(spec, queue.name, queue.name, checkQueue(queue, spec, operations)),
  )
  const faults = spec.faults.flatMap((fault, index) => {
    const message = describeFault(spec, fault)
    return message ? { path: ['faults', index], scope: undefined, message } : []
  })
  return [...queues, ...faults]
}

const checksDependencies = ({ livenessProbe, readinessProbe, startupProbe }: ServiceSpec): boolean =>
  [startupProbe || undefined, readinessProbe, livenessProbe].some((probe) => probe?.checkDependencies)

/** Lists the operations that the health probes call, directly or through others, and their services. */
function listProbed(spec: SystemSpec): readonly string[] {
  const operations = indexOperations(spec)
  const checked = spec.services.filter(checksDependencies).flatMap(listCheckedCalls)
  const keys = searchBreadthFirst(
    checked.map(({ call }) => targetKey(call)),
    (key) => operations.get(key)!.calls.map(targetKey),
  )
  return [...keys].flatMap((key) => [key, operations.get(key)!.service.name])
}

/** Lists a system's warnings without their positions in the text. */
export function findWarnings(spec: SystemSpec): Unlocated[] {
  const inboundOf = createInbound(spec)
  const operations = indexOperations(spec)
  const towards = (client: ClientSpec) => {
    const operation = operations.get(targetKey(client))!
    return { callee: operation.service, operation }
  }
  const probed = listProbed(spec)
  const within = toWarnings.bind(undefined, spec)
  const sources = spec.traffic.flatMap((source, index) => {
    const around = { inbound: inboundOfClients(sourceRate(source)), caller: undefined, ...towards(source) }
    const findings = [
      ...checkClosedLoop(source),
      ...checkClient(source, around),
      ...warnAboutMechanisms(trafficFormats, source, around),
    ]
    return within(trafficKey(index), 'traffic', findings)
  })
  const services = spec.services.flatMap((service) => {
    const { name } = service
    const own = operationsOf(service)
    const inbound = inboundOf(...own.map(({ key }) => key))
    const unreached = (key: string, message: string): Unlocated => ({ path: pathOf(key), scope: key, message })
    if (!inbound.isReached && probed.includes(name)) return []
    if (!inbound.isReached) return unreached(name, `No traffic reaches ${name}. Add a call or a traffic source to it.`)
    // A probe that checks dependencies makes the same calls, and no client cancels it.
    const probesCall = checksDependencies(service)
    const ofOperation = (operation: Operation): Unlocated[] => {
      const { key } = operation
      const received = inboundOf(key)
      if (!received.isReached && probed.includes(key)) return []
      if (!received.isReached && operation.name !== undefined)
        return [
          unreached(key, `No traffic reaches ${key}. Set “operation: ${operation.name}” on a call or traffic source.`),
        ]
      if (!received.isReached && operation.calls.length > 0 && !probesCall)
        return within(key, key, [
          ['calls', 'No request makes these calls: every caller names one of the “operations”.'],
        ])
      const calling = probesCall ? { ...received, latestCancel: Infinity } : received
      const calls = (received.isReached ? callsOfOperation(operation) : []).flatMap((located) => {
        const { call } = located
        const around = { inbound: inboundOfCall(calling, located), caller: service, ...towards(call) }
        return within(located.key, located.key, [
          ...checkFrequency(call, operation),
          ...checkClient(call, around),
          checkTransaction(call, operation, around.callee),
          ...warnAboutMechanisms(callFormats, call, around),
        ])
      })
      return [...within(key, key, checkOperation(operation, received)), ...calls]
    }
    return [
      ...within(name, name, [...checkService(service, inbound), ...checkConnections(spec, service)]),
      ...own.flatMap(ofOperation),
    ]
  })
  return [...sources, ...services, ...findInQueuesAndFaults(spec)]
}

/** Returns a function that finds the position of a path's key, or of its nearest ancestor that the text declares. */
function createLocator(text: string): (path: Path) => Pick<SpecDiagnostic, 'line' | 'column'> {
  const lineCounter = new LineCounter()
  const document = parseDocument(text, { lineCounter })
  const targets = new Map<unknown, unknown>()
  visitAliases(document, (alias, target) => void targets.set(alias, target))
  return (path) => {
    let node: unknown = document.contents
    let offset = 0
    for (const step of path) {
      if (isAlias(node)) node = targets.get(node)
      // A single traffic source need not be in a list.
      if (step === 0 && isMap(node)) continue
      const pair = isMap(node) ? node.items.find(({ key }) => isScalar(key) && key.source === step) : undefined
      const item = isSeq(node) && typeof step === 'number' ? node.items[step] : undefined
      const found = pair?.key ?? item
      if (!isNode(found)) break
      offset = found.range?.[0] ?? offset
      node = pair ? pair.value : item
    }
    const { line, col } = lineCounter.linePos(offset)
    return { line, column: col }
  }
}

/** Lists the settings without effect and the defaults that hide an outage, in the order of their lines in `text`. */
export function listWarnings(text: string, spec: SystemSpec): readonly SpecWarning[] {
  const assumptions = spec.services.flatMap((service) =>
    toWarnings(spec, service.name, service.name, [checkAssumedStartupProbe(service, spec.faults)]),
  )
  const found = [...findWarnings(spec), ...assumptions]
  if (found.length === 0) return []
  const locate = createLocator(text)
  return found
    .map(({ message, path, scope }) => ({ ...locate(path), message, scope }))
    .sort((a, b) => a.line - b.line || a.column - b.column)
}
