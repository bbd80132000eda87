import { parseKey } from '../../../../../../system/format/address.ts'
import {
  removeCall,
  removeOperation,
  removeService,
  removeTraffic,
  removeValue,
} from '../../../../../../system/format/edit.ts'
import { removeQueue, setProducer } from '../../../../../../system/format/edit-queues.ts'
import { callsOf, operationsOf, queueNames, targetKey } from '../../../../../../system/format/operations.ts'
import type { SystemSpec } from '../../../../../../system/format/types.ts'
import { pathOf } from '../../../../../../system/format/write.ts'
import { listCalls, nodeTitle } from '../../builder/parts.ts'
import { CLIENTS, type GraphEdit, kindOf, type PlannedEdit } from './graph-edit.ts'

const removal = (title: string, apply: GraphEdit['apply']): GraphEdit => ({
  change: `removing ${title}`,
  outcome: `Removed ${title}.`,
  apply,
})

/** The graph shows a removed arrow until the edited system has started. */
const GONE: PlannedEdit = { rejected: 'This arrow has been removed already.' }

/** A cache server takes its caches with it. */
function planServiceRemoval(spec: SystemSpec, name: string): PlannedEdit {
  const { queues = [], services, traffic } = spec
  const title = nodeTitle(spec, name)
  const consumed = queues.find(({ consumer }) => consumer === name)
  if (consumed)
    return {
      rejected: `${title} consumes ${nodeTitle(spec, consumed.name)}. Remove that queue, or connect it to another service.`,
    }
  if (queues.length === 0 && traffic.every(({ to }) => to === name))
    return { rejected: `${title} receives all the traffic. Connect Clients to another service before you remove it.` }
  const cached = services.flatMap(callsOf).filter(({ call }) => call.cache?.server === name)
  return removal(title, (text) =>
    removeService(
      cached.reduce((rest, { key }) => removeValue(rest, pathOf(`${key}.cache`)), text),
      name,
    ),
  )
}

/** Removes a service, operation, queue, call, cache or traffic source by its key. */
export function planRemoval(spec: SystemSpec, key: string): PlannedEdit {
  const { address, rest } = parseKey(key, queueNames(spec))
  switch (address.kind) {
    case 'traffic': {
      const source = spec.traffic[address.index]
      if (!source) return GONE
      if (spec.traffic.length < 2 && !spec.queues)
        return { rejected: 'A system needs traffic. Connect Clients to another service before you remove this source.' }
      const target = nodeTitle(spec, targetKey(source))
      return { ...removal(`the traffic to ${target}`, (text) => removeTraffic(text, address.index)), select: CLIENTS }
    }
    case 'queue':
      return removal(nodeTitle(spec, key), (text) => removeQueue(text, key))
    case 'operation':
      return removal(nodeTitle(spec, key), (text) => removeOperation(text, address.service, address.operation))
    case 'call': {
      const title = listCalls(spec).find((call) => call.key === key || `${call.key}.cache` === key)?.title
      if (title === undefined) return GONE
      return rest.length > 0
        ? removal(`the cache of ${title}`, (text) => removeValue(text, pathOf(key)))
        : removal(`the call ${title}`, (text) => removeCall(text, address))
    }
    default:
      return planServiceRemoval(spec, address.service)
  }
}

/** Removes a node of the graph. Clients stands for all traffic sources, so it stays. */
export const planNodeRemoval = (spec: SystemSpec, key: string): PlannedEdit =>
  key === CLIENTS
    ? { rejected: 'Clients cannot be removed. Remove one of their arrows instead.' }
    : planRemoval(spec, key)

/** An arrow of the graph. `from` is absent if it starts at the clients. */
export interface Arrow {
  readonly key: string
  readonly from: string | undefined
  readonly to: string
}

/** Removes what an arrow stands for: a call, a cache, a traffic source or a producer. */
export function planArrowRemoval(spec: SystemSpec, { from, key, to }: Arrow): PlannedEdit {
  if (from !== undefined && kindOf(spec, from) === 'queue')
    return { rejected: `A queue needs a consumer. Connect ${nodeTitle(spec, from)} to another service, or remove it.` }
  if (kindOf(spec, to) !== 'queue') return planRemoval(spec, key)
  const producer = spec.services.find(({ name }) => name === from)
  if (!producer)
    return { rejected: `These messages come from outside. Select ${nodeTitle(spec, to)} to change their rate.` }
  const operations = operationsOf(producer).filter(({ publishes }) => publishes?.includes(to))
  return {
    change: `changing the producers of ${to}`,
    outcome: `${nodeTitle(spec, producer.name)} no longer publishes to ${nodeTitle(spec, to)}.`,
    apply: (text) =>
      operations.reduce(
        (rest, { name }) => setProducer(rest, { service: producer.name, operation: name }, to, false),
        text,
      ),
    select: to,
  }
}
