import type { SystemSpec } from './types.ts'

/** How a service is drawn. The simulation treats all kinds alike. */
export type ServiceKind = 'service' | 'database' | 'cache'

const anyWord = (words: string): RegExp => new RegExp(`(?:^|[^a-z])(?:${words.replaceAll(' ', '|')})(?:$|[^a-z])`, 'i')

const CACHE = anyWord('cache redis valkey memcached')
const DATABASE = anyWord(
  '[a-z]*db database postgres(?:ql)? postgis mysql mssql sqlserver mongo cassandra elasticsearch opensearch clickhouse',
)

/**
 * Returns each service's kind. Without a declared `kind`, a cache server is a cache, and the kind of a service that
 * makes no calls is inferred from its name and label.
 */
export function inferKinds({ services }: SystemSpec): readonly ServiceKind[] {
  const callsOf = (service: SystemSpec['services'][number]) =>
    [service, ...(service.operations ?? [])].flatMap(({ calls }) => calls)
  const servers = new Set(services.flatMap(callsOf).map(({ cache }) => cache?.server))
  return services.map((service) => {
    if (service.kind) return service.kind
    if (servers.has(service.name)) return 'cache'
    if (callsOf(service).length > 0) return 'service'
    const names = `${service.name} ${service.label ?? ''}`
    return CACHE.test(names) ? 'cache' : DATABASE.test(names) ? 'database' : 'service'
  })
}
