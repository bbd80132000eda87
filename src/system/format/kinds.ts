import type { ServiceSpec, StoreKind, SystemSpec } from './types.ts'

/** How a service is drawn. The simulation treats all kinds alike. */
export type ServiceKind = 'service' | 'database' | 'cache'

/** The products that hold state, as patterns with a space between them. A second, independent copy splits the state. */
export const STATEFUL_PRODUCTS: Readonly<Record<StoreKind, string>> = {
  cache: 'redis valkey keydb dragonfly(?:db)? memcached?',
  broker:
    'kafka rabbit(?:mq)? nats(?:-streaming)? activemq artemis pulsar redpanda mosquitto rocketmq emqx hivemq nsqd beanstalkd',
  database:
    'db database postgres(?:ql)? postgis pgvector timescaledb mysql mariadb mssql sqlserver mongo(?:db)? documentdb ' +
    'dynamodb(?:-?local)? cassandra scylla(?:db)? couchdb cockroach(?:db)? neo4j influxdb clickhouse elasticsearch ' +
    'opensearch meilisearch typesense solr qdrant etcd zookeeper minio seaweedfs',
}

const anyWord = (words: string): RegExp => new RegExp(`(?:^|[^a-z])(?:${words.replaceAll(' ', '|')})(?:$|[^a-z])`, 'i')

const storeNames: readonly (readonly [StoreKind, RegExp])[] = [
  ['cache', anyWord(`cache ${STATEFUL_PRODUCTS.cache}`)],
  ['broker', anyWord(STATEFUL_PRODUCTS.broker)],
  ['database', anyWord(`[a-z]*db ${STATEFUL_PRODUCTS.database}`)],
]

const CLIENT_WORDS = anyWord('to from (?:consum|produc|publish|subscrib|work|export)ers? connect(?:or)? bridge ui')

/** Whether a name is that of a store's client, such as `orders-to-kafka` or `redis-exporter`. */
export const namesClient = (name: string): boolean => CLIENT_WORDS.test(name)

/** Returns the kind of store that a name suggests. */
export const storeKindOfName = (name: string): StoreKind | undefined =>
  namesClient(name) ? undefined : storeNames.find(([, pattern]) => pattern.test(name))?.[0]

const PROXY_WORDS = anyWord('nginx haproxy traefik envoy caddy varnish proxy ingress')

export const namesProxy = (name: string): boolean => PROXY_WORDS.test(name)

/** Whether a service only forwards requests. Without a `kind`, it does if it has only a route, or a proxy's name. */
export const isProxy = ({ calls, kind, name }: ServiceSpec): boolean =>
  calls.length > 0 && (kind ? kind === 'proxy' : namesProxy(name) || calls.every(({ weight }) => weight !== undefined))

/**
 * Returns the kind of store that each service is, or undefined for a stateless one. A declared `kind` wins. Otherwise a
 * cache server is a cache, and the name and label decide for a service that makes no calls.
 */
export function inferStores({ services }: SystemSpec): readonly (StoreKind | undefined)[] {
  const callsOf = (service: ServiceSpec) => [service, ...(service.operations ?? [])].flatMap(({ calls }) => calls)
  const servers = new Set(services.flatMap(callsOf).map(({ cache }) => cache?.server))
  return services.map((service) => {
    const { kind, label = '', name } = service
    if (kind) return kind === 'service' || kind === 'proxy' ? undefined : kind
    if (servers.has(name)) return 'cache'
    return callsOf(service).length > 0 ? undefined : (storeKindOfName(name) ?? storeKindOfName(label))
  })
}

/** Returns how each service is drawn. A broker has no shape of its own. */
export const inferKinds = (spec: SystemSpec): readonly ServiceKind[] =>
  inferStores(spec).map((store) => (store === undefined || store === 'broker' ? 'service' : store))
