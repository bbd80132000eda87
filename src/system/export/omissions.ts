import { applicable } from '../../formats/export.ts'
import { ownerOf, parseKey } from '../format/address.ts'
import { callsOf } from '../format/operations.ts'
import { listSettings } from '../format/settings.ts'
import type { SystemSpec } from '../format/types.ts'

/** The service, call or traffic source that an export belongs to. */
export interface Owner {
  /** The prefix of its settings: `orders`, `web.calls.orders` or `traffic.1`. */
  readonly key: string
  readonly scope: string
}

/**
 * Lists the owner's settings that differ from the format's defaults and are not among the `expressed` paths. A path may
 * name a whole mechanism, and a mechanism of which nothing is expressed is listed once.
 */
export function listOmitted(spec: SystemSpec, owner: Owner, expressed: readonly string[]): readonly string[] {
  const omitted = new Set<string>()
  for (const { field, key, scope, value } of listSettings(spec)) {
    if (scope !== owner.scope || !key.startsWith(`${owner.key}.`)) continue
    const path = key.slice(owner.key.length + 1)
    const [first = path] = path.split('.')
    const isOtherSource = /^\d+$/.test(first)
    if (isOtherSource || expressed.includes(path) || expressed.includes(first)) continue
    if (first !== path && !expressed.some((other) => other.startsWith(`${first}.`))) omitted.add(first)
    else if (field.inherited || value !== field.default) omitted.add(path)
  }
  return [...omitted, ...listStructure(spec, owner).filter((key) => !expressed.includes(key))]
}

/** Lists the keys that tell requests apart. An export without them applies to all requests to its service. */
function listStructure({ services, traffic }: SystemSpec, { key }: Owner): readonly string[] {
  const { address } = parseKey(key)
  const service = services.find(({ name }) => name === ownerOf(address))
  const client =
    address.kind === 'traffic'
      ? traffic[address.index]
      : service && callsOf(service).find((call) => call.key === key)?.call
  return applicable(
    address.kind === 'service' && service?.operations && 'operations',
    address.kind === 'service' && service?.publishes && 'publishes',
    client?.operation !== undefined && 'operation',
    address.kind === 'call' && address.list === 'route' && 'route',
  )
}
