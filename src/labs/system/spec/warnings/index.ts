import { isAlias, isMap, isNode, isScalar, isSeq, LineCounter, parseDocument } from 'yaml'
import type { SpecDiagnostic } from '../../../../contract/lab.ts'
import { callFormats, trafficFormats, warnAboutMechanisms } from '../../mechanisms/formats.ts'
import type { Path } from '../edit.ts'
import { callKey, trafficKey } from '../settings.ts'
import type { FaultSpec, SystemSpec } from '../types.ts'
import { pathOf } from '../write.ts'
import { checkClient } from './call.ts'
import type { Finding } from './finding.ts'
import { createInbound, inboundOfClients } from './inbound.ts'
import { checkService } from './service.ts'

/** A valid setting that cannot have an effect. Its message names the service, call or traffic source. */
export interface SpecWarning extends SpecDiagnostic {
  /** The selection that shows the setting, if one does. */
  readonly scope: string | undefined
}

type Unlocated = Pick<SpecWarning, 'message' | 'scope'> & { readonly path: Path }

/** The value with which a fault changes nothing. */
const neutralValues: Partial<Record<FaultSpec['kind'], number>> = { slow: 1, errors: 0, spike: 1 }

function describeFault({ faults, services }: SystemSpec, fault: FaultSpec): string | undefined {
  const { at, kind, service, value } = fault
  if (kind === 'slow' && services.find(({ name }) => name === service)?.serviceTime === 0)
    return 'The fault has no effect: “slow” multiplies the service time, which is 0.'
  const replacesOther = faults.some((it) => it !== fault && it.kind === kind && it.service === service && it.at <= at)
  return value === neutralValues[kind] && !replacesOther ? `The fault has no effect: “${kind}” is ${value}.` : undefined
}

function findIneffective(spec: SystemSpec): Unlocated[] {
  const inboundOf = createInbound(spec)
  const serviceOf = (name: string) => spec.services.find((service) => service.name === name)!
  const within = (prefix: string, scope: string, findings: readonly Finding[]): Unlocated[] =>
    findings.flatMap((finding) =>
      finding ? { path: pathOf(`${prefix}.${finding[0]}`), scope, message: `${prefix}: ${finding[1]}` } : [],
    )
  const sources = spec.traffic.flatMap((source, index) => {
    const around = { inbound: inboundOfClients(source.rate), caller: undefined, callee: serviceOf(source.to) }
    const findings = [...checkClient(source, around), ...warnAboutMechanisms(trafficFormats, source, around)]
    return within(trafficKey(index), 'traffic', findings)
  })
  const services = spec.services.flatMap((service) => {
    const { calls, name } = service
    const inbound = inboundOf(name)
    const unreached = `No traffic reaches ${name}. Add a call or a traffic source to it.`
    if (!inbound.isReached) return { path: pathOf(name), scope: name, message: unreached }
    // A probe that checks dependencies makes the same calls, and no client cancels it.
    const probesCall = service.readinessProbe?.checkDependencies || service.livenessProbe?.checkDependencies
    const calling = probesCall ? { ...inbound, latestCancel: Infinity } : inbound
    return [
      ...within(name, name, checkService(service, inbound)),
      ...calls.flatMap((call) => {
        const key = callKey(name, call.to)
        const around = { inbound: calling, caller: service, callee: serviceOf(call.to) }
        return within(key, key, [...checkClient(call, around), ...warnAboutMechanisms(callFormats, call, around)])
      }),
    ]
  })
  const faults = spec.faults.flatMap((fault, index) => {
    const message = describeFault(spec, fault)
    return message ? { path: ['faults', index], scope: undefined, message } : []
  })
  return [...sources, ...services, ...faults]
}

/** Returns a function that finds the position of a path's key, or of its nearest ancestor that the text declares. */
function createLocator(text: string): (path: Path) => Pick<SpecDiagnostic, 'line' | 'column'> {
  const lineCounter = new LineCounter()
  const document = parseDocument(text, { lineCounter })
  return (path) => {
    let node: unknown = document.contents
    let offset = 0
    for (const step of path) {
      if (isAlias(node)) node = node.resolve(document)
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

/** Lists the settings of `spec` that cannot have an effect, in the order of their lines in `text`. */
export function listWarnings(text: string, spec: SystemSpec): readonly SpecWarning[] {
  const found = findIneffective(spec)
  if (found.length === 0) return []
  const locate = createLocator(text)
  return found
    .map(({ message, path, scope }) => ({ ...locate(path), message, scope }))
    .sort((a, b) => a.line - b.line || a.column - b.column)
}
