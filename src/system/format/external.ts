import { ownerOf, parseKey } from './address.ts'
import { flag } from './field.ts'
import { queueNames } from './operations.ts'
import type { ServiceSpec, SystemSpec } from './types.ts'

/** The key `external` of a service. It is not a setting, because it has no effect on a run. */
export const externalFlag = flag(
  'External service',
  'Someone else runs the service, as with a provider’s API. No fix changes its settings.',
)

/** Returns the external service that a setting belongs to, if any. A call or pool belongs to its caller. */
export function findExternalOwner(spec: SystemSpec, key: string): ServiceSpec | undefined {
  const owner = ownerOf(parseKey(key, queueNames(spec)).address)
  return spec.services.find(({ external, name }) => external && name === owner)
}
