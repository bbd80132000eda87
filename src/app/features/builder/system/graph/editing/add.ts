import { addService, setValue, type Value } from '../../../../../../system/format/edit.ts'
import type { ServiceKind } from '../../../../../../system/format/kinds.ts'
import { UNLIMITED } from '../../../../../../system/format/limits.ts'
import { callsOf } from '../../../../../../system/format/operations.ts'
import { parseSystem } from '../../../../../../system/format/parse.ts'
import type { SystemSpec } from '../../../../../../system/format/types.ts'
import { clusterTiming } from '../../../../../../system/mechanisms/termination/settings.ts'
import { totalRate } from '../../builder/parts.ts'
import { isReached, planConnection, planTraffic } from './connect.ts'
import { type GraphEdit, kindOf, type NodeKind, nodeNames, type PlannedEdit } from './graph-edit.ts'

type Addition = GraphEdit & { readonly select: string }

/** The request rate that the workers below are sized for. They keep up with it until a fault slows them down. */
const BASE_RATE = 100

const templates: Readonly<Record<ServiceKind, { name: string; workers: number; serviceTime: string }>> = {
  service: { name: 'api', workers: 16, serviceTime: '20ms' },
  database: { name: 'database', workers: 8, serviceTime: '10ms' },
  cache: { name: 'cache', workers: 16, serviceTime: '1ms' },
}

/** A new service has limits, so that it can be overloaded and autoscaled. They grow with the system's load. */
function settingsOf(spec: SystemSpec, kind: ServiceKind): Readonly<Record<string, Value>> {
  const { serviceTime, workers } = templates[kind]
  const scale = Math.max(1, Math.ceil(totalRate(spec) / BASE_RATE))
  const scaled = (count: number): number => Math.min(UNLIMITED, scale * count)
  return {
    ...(kind !== 'service' && { kind }),
    replicas: 1,
    workers: scaled(workers),
    queue: scaled(100),
    serviceTime,
    ...clusterTiming,
  }
}

function suggestName(spec: SystemSpec, base: string): string {
  const taken = new Set([...nodeNames(spec), ...spec.services.flatMap(callsOf).map(({ call }) => call.name)])
  let name = base
  for (let number = 2; taken.has(name); number += 1) name = `${base}-${number}`
  return name
}

function planService(spec: SystemSpec, kind: ServiceKind): Addition {
  const name = suggestName(spec, templates[kind].name)
  return {
    change: `adding ${name}`,
    outcome: `Added ${name}.`,
    apply: (text) => addService(text, name, settingsOf(spec, kind)),
    select: name,
  }
}

/** A queue cannot exist without a consumer, so it comes with one. */
function planQueue(spec: SystemSpec): Addition {
  const name = suggestName(spec, 'jobs')
  const consumer = suggestName(spec, 'worker')
  // These two apply only to requests.
  const { endpointDelay: _delay, queue: _queue, ...settings } = settingsOf(spec, 'service')
  return {
    change: `adding ${name}`,
    outcome: `Added the queue ${name} and its consumer, ${consumer}.`,
    apply: (text) => setValue(addService(text, consumer, settings), ['queues', name], { consumer }),
    select: name,
  }
}

/** The service that new clients most likely want: one that has no work yet, or else the first. */
const suggestEntry = (spec: SystemSpec): string =>
  (
    spec.services.findLast(({ name }) => kindOf(spec, name) === 'service' && !isReached(spec, name)) ??
    spec.services[0]!
  ).name

/** Adds a node with a suggested name. If it was dropped `onto` another node, the two are connected. */
export function planAddition(text: string, kind: NodeKind, onto?: string): PlannedEdit {
  const spec = parseSystem(text).spec!
  if (kind === 'clients') return planTraffic(spec, onto ?? suggestEntry(spec), 'open')
  const added = kind === 'queue' ? planQueue(spec) : planService(spec, kind)
  if (onto === undefined) return { ...added, outcome: `${added.outcome} Connect a service to it.` }
  const { diagnostics, spec: grown } = parseSystem(added.apply(text))
  if (!grown) return { rejected: diagnostics[0]!.message }
  const connection = planConnection(grown, onto, added.select)
  if ('rejected' in connection) return connection
  return {
    ...added,
    outcome: `${added.outcome} ${connection.outcome}`,
    apply: (current) => connection.apply(added.apply(current)),
  }
}
