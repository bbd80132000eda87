import { fieldOf, itemsOf } from '../../../formats/syntax/source.ts'
import { findBrokers } from '../brokers.ts'
import {
  assumeSharedCalls,
  type Dependency,
  type ServiceNotices,
  type Share,
  toCalls,
  toDependency,
} from '../dependencies.ts'
import { describeUnresolved, listUnresolved, suggestDependencies } from '../evidence.ts'
import type { ImportedGraph } from '../graph.ts'
import { applyProxyConfiguration } from '../proxy.ts'
import { DISABLED_SETTING_NOTICE, findDisabled, holdsData, isSupportSetting, SUPPORT_SETTING_NOTICE } from '../roles.ts'
import { findReachable, listNames } from '../topology.ts'
import { type Container, START_ORDER } from './containers.ts'
import { mappingOf, textOf } from './merge.ts'

/** Proxies that discover their backends, each with the label or variable by which a backend registers. */
const discoveries: readonly (readonly [proxy: RegExp, setting: RegExp])[] = [
  [/traefik/, /^traefik\.(?:enable$|(?:http|tcp)\.(?:routers|services)\.|(?:[\w-]+\.)?frontend\.rule)/],
  [/caddy/, /^caddy(?:_\d+)?\..*reverse_proxy/],
  [/nginx/, /^VIRTUAL_HOST$/],
]

const DISCOVERY = 'Docker discovery'
const PLAIN_PROXY = /nginx|haproxy|caddy|traefik|envoy|varnish/
/** Stores that serve HTTP, and so can be a route of a proxy. */
const WEB_STORE = /minio|seaweedfs|couchdb|meilisearch/

const productOf = ({ fields, key }: Container): string => `${key} ${textOf(fields['image'])}`

const toRoute = (proxy: Container, backend: Container, key: string): Dependency => ({
  ...toDependency(proxy, backend, key, false),
  isBackend: true,
})

/** Whether every port is bound to the loopback address, as a port for administration is. */
const isLocal = ({ fields }: Container): boolean =>
  itemsOf(fields['ports']).length > 0 &&
  itemsOf(fields['ports']).every((port) => /^(?:127\.|\[?::1\b)/.test(textOf(fieldOf(port, 'hostIp') ?? port)))

/** Returns the kind of proxy that a container registers with. */
function findRegistration({ fields, isBackground }: Container): RegExp | undefined {
  const settings = {
    ...mappingOf(fields['environment']),
    ...mappingOf(fields['labels']),
    ...mappingOf(fieldOf(fields, 'deploy', 'labels')),
  }
  if (isBackground || textOf(settings['traefik.enable']) === 'false') return undefined
  return discoveries.find(([, setting]) =>
    Object.keys(settings).some((key) => setting.test(key) && (key !== 'VIRTUAL_HOST' || settings[key])),
  )?.[0]
}

const toEdges = (dependencies: readonly Dependency[]): readonly { from: string; to: string }[] =>
  dependencies.flatMap(({ from, isWeak, shares }) => (isWeak ? [] : shares.map(({ to }) => ({ from, to }))))

/** Finds the entry points of a Compose project and the calls between its containers. */
export class Wiring {
  readonly #all: readonly Container[]
  /** The containers that become services. */
  readonly #kept: readonly Container[]
  readonly #notices: ServiceNotices

  constructor(all: readonly Container[], kept: readonly Container[], notices: ServiceNotices) {
    this.#all = all
    this.#kept = kept
    this.#notices = notices
  }

  read(): Pick<ImportedGraph, 'calls' | 'brokers' | 'entryPoints' | 'internal' | 'jobWorkers' | 'missing'> {
    const callers = this.#kept.filter(({ role }) => !holdsData(role))
    const find = (onlyEntry?: string): readonly Dependency[] =>
      callers.flatMap((caller) =>
        applyProxyConfiguration(
          caller,
          this.#findDependencies(caller, caller.name === onlyEntry),
          (host) => this.#shareOf(host),
          this.#notices,
        ),
      )
    const entryPoints = this.#findEntryPoints(find())
    const dependencies = assumeSharedCalls(find(entryPoints.length === 1 ? entryPoints[0] : undefined), entryPoints)
    const members = this.#kept.map((own) => ({
      ...own,
      unresolved: listUnresolved(own, (host) => !!this.#resolve(host)),
    }))
    const jobWorkers = this.#kept.filter(({ takesJobs }) => takesJobs).map(({ name }) => name)
    const calls = toCalls([...dependencies, ...suggestDependencies(members, dependencies)], this.#notices, jobWorkers)
    return {
      calls,
      brokers: findBrokers(this.#kept, calls),
      entryPoints,
      internal: this.#kept.filter((own) => holdsData(own.role) || own.isBackground).map(({ name }) => name),
      jobWorkers,
      missing: [
        ...describeUnresolved(members),
        ...callers.flatMap(({ name, unread }) =>
          unread[0]
            ? `Calls: the routes of ${name} may be in ${listNames(unread)}, which the import did not read.`
            : [],
        ),
      ],
    }
  }

  /** Finds the container with a host name, preferring imported containers to those that are left out. */
  #resolve(host: string): Container | undefined {
    const matches = ({ hosts }: Container): boolean => hosts.includes(host)
    return this.#kept.find(matches) ?? this.#all.find(matches)
  }

  #shareOf(host: string): readonly Share[] {
    const callee = this.#kept.find(({ hosts }) => hosts.includes(host))
    return callee ? [{ to: callee.name, weight: 1 }] : []
  }

  /** Whether `depends_on` between two containers more likely orders their start than stands for a call. */
  #onlyOrdersStart(caller: Container, callee: Container, hasBackend: boolean): boolean {
    // A gateway may keep sessions or rate limits in a store, but a plain proxy only waits for it.
    if (holdsData(callee.role)) return hasBackend && PLAIN_PROXY.test(productOf(caller))
    const isInFront = callee.role === 'proxy' && callee.hasPorts && caller.role !== 'proxy'
    return (
      caller.isBackground || callee.isBackground || (isInFront && !(caller.hasPorts && /gateway/i.test(callee.key)))
    )
  }

  /** Returns the dependencies implied by a `depends_on` entry: a migration job's data stores, or a worker's brokers. */
  #findIndirect({ isBackground, isJob, mentions }: Container): readonly Container[] {
    return this.#kept.filter(
      ({ hosts, role }) =>
        (isJob ? holdsData(role) : isBackground && role === 'broker') &&
        mentions.some(({ host }) => hosts.includes(host)),
    )
  }

  #findDependencies(caller: Container, isOnlyEntry: boolean): readonly Dependency[] {
    // A service in front of another may wait for a migration without using the database itself.
    const hasBackend = caller.mentions.some(({ host }) => {
      const other = this.#resolve(host)
      return other !== caller && other?.role === 'application' && !other.omission && !other.isBackground
    })
    const isDisabled = findDisabled(caller.configuration)
    const mentioned = caller.mentions.flatMap(({ host, key }) => {
      const callee = this.#resolve(host)
      if (!callee || callee === caller) return []
      const indirect = key === START_ORDER && caller.role === 'application' ? this.#findIndirect(callee) : []
      const found = indirect.map((other) => toDependency(caller, other, key, callee.isJob && hasBackend))
      if (!this.#kept.includes(callee)) return found
      if (isSupportSetting(key) || isDisabled(key)) {
        this.#notices.add(caller.name, isDisabled(key) ? DISABLED_SETTING_NOTICE : SUPPORT_SETTING_NOTICE)
        return []
      }
      const isWebStore = key === START_ORDER && caller.role === 'proxy' && WEB_STORE.test(productOf(callee))
      if (isWebStore || callee.hosts.some((own) => caller.targets.includes(own))) return [toRoute(caller, callee, key)]
      const hasSame = (other: Container): boolean =>
        other !== caller && other.mentions.some((own) => own.key === key && own.host === host)
      // An address is weak evidence of a call if it comes from shared configuration, as when the callee has it too.
      const isShared = holdsData(callee.role)
        ? caller.role === 'proxy' && !/gateway/i.test(caller.key) && this.#kept.some(hasSame)
        : !isOnlyEntry && hasSame(callee)
      const isWeak =
        key === START_ORDER ? this.#onlyOrdersStart(caller, callee, hasBackend && caller.role === 'proxy') : isShared
      return [
        ...found,
        {
          ...toDependency(caller, callee, key, isWeak),
          isShared: key !== START_ORDER && isShared && caller.role !== 'proxy',
        },
      ]
    })
    const registered = this.#kept.filter(
      (callee) =>
        caller.role === 'proxy' &&
        callee !== caller &&
        (!holdsData(callee.role) || WEB_STORE.test(productOf(callee))) &&
        findRegistration(callee)?.test(productOf(caller)),
    )
    return [...registered.map((callee) => toRoute(caller, callee, DISCOVERY)), ...mentioned]
  }

  /** A published port gets traffic, unless a proxy is in front or another published service leads to it. */
  #findEntryPoints(dependencies: readonly Dependency[]): readonly string[] {
    const generators = this.#all.filter(({ omission, role }) => role === 'load' && !omission)
    const loaded = generators.flatMap(({ mentions }) =>
      mentions.flatMap(({ host, key }) => (isSupportSetting(key) ? [] : (this.#resolve(host) ?? []))),
    )
    const published = this.#kept
      .filter((own) => !holdsData(own.role) && !own.isBackground)
      .filter(
        (own) =>
          own.hasPorts ||
          own.fields['network_mode'] === 'host' ||
          findRegistration(own) ||
          dependencies.some(({ from, key }) => from === own.name && key === DISCOVERY) ||
          loaded.includes(own),
      )
      .sort((a, b) => Number(b.role === 'proxy') - Number(a.role === 'proxy'))
    const edges = toEdges(dependencies)
    const reach = published.map(({ name }) => findReachable(edges, [name]))
    // Keep the services that no other published service reaches. Within a cycle, keep the first.
    const roots = published.filter(
      ({ name }, own) =>
        !published.some((other, at) => reach[at]!.includes(name) && (at < own || !reach[own]!.includes(other.name))),
    )
    const proxies = roots.filter(({ role }) => role === 'proxy')
    const entries = [proxies, roots.filter((own) => !isLocal(own))].find((list) => list[0]) ?? roots
    for (const { name } of published.filter((own) => own.hasPorts && !entries.includes(own)))
      this.#notices.add(name, 'It is assumed to be behind another service, so its published port gets no traffic.')
    return entries.map(({ name }) => name)
  }
}
