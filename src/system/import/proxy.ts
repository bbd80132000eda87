import { formatDuration } from '../../base/units.ts'
import { type ProxiedLocation, readNginxProxy } from '../../formats/config/nginx-proxy.ts'
import { noticeTexts } from '../../formats/syntax/notice.ts'
import { isNginxText } from '../../formats/syntax/project.ts'
import { callSection } from '../format/fields.ts'
import { MAX_DURATION } from '../format/limits.ts'
import type { Setting } from './brokers.ts'
import { type Dependency, groupBy, type ServiceNotices, type Share } from './dependencies.ts'
import { findProxyTargets } from './hosts.ts'
import { createNamer, listNames, type Settings } from './topology.ts'
import { toSettings } from './values.ts'

/** A service with the configuration files that it mounts. */
interface Proxy {
  readonly name: string
  readonly files: readonly Setting[]
  /** Its environment, from which the NGINX image fills in templates. */
  readonly configuration: readonly Setting[]
}

/** Returns the services behind a host name, with their relative weights. */
type Resolve = (host: string) => readonly Share[]

const NGINX_PASS = /\b(?:proxy|grpc|fastcgi|uwsgi|scgi)_pass\s/
const OTHER_FORMAT = /\.(?:ya?ml|toml|json|cfg|pem|crt|key|html?|js|css|sh|lua)$|Caddyfile/

function readLocations({ configuration, files, name }: Proxy, notices: ServiceNotices): readonly ProxiedLocation[] {
  const isNginx = files.some(({ text }) => NGINX_PASS.test(text))
  const own = files.filter(({ key, text }) => isNginx && isNginxText(text) && !OTHER_FORMAT.test(key))
  const others = files.filter((file) => !own.includes(file) && findProxyTargets(file.text).length > 0)
  if (others[0])
    notices.add(
      name,
      `Only addresses were read from ${listNames(others.map(({ key }) => key))}. ` +
        'Set any timeouts, retries and weights on the calls.',
    )
  const variables = new Map(configuration.map(({ key, text }) => [key, text.slice(0, 300)]))
  const fill = (text: string): string =>
    text.replace(/\$\{?([A-Z]\w*)\}?/g, (whole, key: string) => variables.get(key) || whole)
  const read = readNginxProxy(own.map(({ key, text }) => ({ name: key, text: fill(text) })))
  for (const notice of noticeTexts(read.notices)) notices.add(name, notice)
  return read.locations
}

/** Divides a location's requests among services. Two servers of one service, as on two ports, add up. */
function shareOut({ servers }: ProxiedLocation, resolve: Resolve): readonly Share[] {
  const shares = servers.flatMap(({ host, weight }) => {
    const own = resolve(host)
    const total = own.reduce((sum, share) => sum + share.weight, 0)
    return own.map((share) => ({ to: share.to, weight: (weight * share.weight) / total }))
  })
  const summed = groupBy(shares, ({ to }) => to).map((own) => ({
    to: own[0]!.to,
    weight: Number(
      Math.min(
        1000,
        own.reduce((sum, { weight }) => sum + weight, 0),
      ).toPrecision(3),
    ),
  }))
  // Without a primary server in the system, the backups get the requests.
  return summed.some(({ weight }) => weight > 0) ? summed : summed.map(({ to }) => ({ to, weight: 1 }))
}

const timeoutOf = ({ readTimeout }: ProxiedLocation): Settings =>
  toSettings(callSection, { timeout: readTimeout && Math.min(MAX_DURATION, readTimeout) })

/**
 * Replaces what addresses suggest about a proxy's calls with what its NGINX configuration states: each upstream's
 * weights and backups, the read timeout, and the service that `auth_request` asks. Other proxies get a notice.
 */
export function applyProxyConfiguration(
  proxy: Proxy,
  suggested: readonly Dependency[],
  resolve: Resolve,
  notices: ServiceNotices,
): readonly Dependency[] {
  const { name: from } = proxy
  const locations = readLocations(proxy, notices)
  const sharesOf = (location: ProxiedLocation): readonly Share[] =>
    shareOut(location, resolve).filter(({ to }) => to !== from)
  const targetsOf = (location: ProxiedLocation): string =>
    sharesOf(location)
      .map(({ to }) => to)
      .join(', ')
  const suggestionFor = (shares: readonly Share[]): Dependency | undefined =>
    suggested.find((own) => own.shares[0]!.to === shares[0]!.to)
  const groupName = createNamer()
  function toDependency(location: ProxiedLocation, settings: Settings, isBackend: boolean): Dependency {
    const shares = sharesOf(location)
    const suggestion = suggestionFor(shares)
    const failsOver = isBackend && location.failsOver && shares.length > 1
    return {
      from,
      shares,
      key: isBackend ? (suggestion?.key ?? 'proxy_pass') : 'auth_request',
      settings: {
        ...suggestion?.settings,
        ...timeoutOf(location),
        ...settings,
        ...(failsOver && { failover: groupName(location.upstream) }),
      },
      isWeak: false,
      isBackend,
      isDefault: location.reach === 'root',
    }
  }

  const resolved = locations.filter((location) => targetsOf(location) !== '')
  const known = resolved.filter(({ reach }) => reach !== 'none')
  const hidden = resolved.filter(({ reach }) => reach === 'none')
  if (hidden[0])
    notices.add(
      from,
      `Clients cannot reach ${listNames(hidden.map(({ name }) => name))}. ` +
        'Error pages, mirrors and redirects by a backend are not simulated.',
    )
  // A system has one call between two services, so a service that serves the site stays a backend.
  const isOnlyGuard = (guard: ProxiedLocation): boolean =>
    targetsOf(guard) !== '' && !known.some((own) => own.reach === 'root' && targetsOf(own) === targetsOf(guard))
  const allGuards = groupBy(
    known.flatMap(({ guard }) => guard ?? []),
    targetsOf,
  ).map(([first]) => first!)
  const guards = allGuards.filter(isOnlyGuard)
  if (guards.length < allGuards.length)
    notices.add(from, 'An auth_request was ignored, because it asks a backend or a host that was not imported.')
  const served = known.filter((own) => !guards.some((guard) => targetsOf(guard) === targetsOf(own)))
  const checks = guards.map((guard) => {
    const guardsAll = served.every((own) => own.guard && targetsOf(own.guard) === targetsOf(guard))
    return toDependency(guard, { optional: false, ...(guardsAll && { probability: '100%' }) }, false)
  })
  const backends = groupBy(served, targetsOf).map((own) => {
    const main = own.find(({ reach }) => reach === 'root') ?? own[0]!
    const differing = own.flatMap(({ name, readTimeout }) =>
      readTimeout && readTimeout !== main.readTimeout ? `${name} (${formatDuration(readTimeout)})` : [],
    )
    if (differing[0])
      notices.add(
        from,
        `Calls to ${targetsOf(main)} have the timeout of ${main.name}. Not used: ${listNames(differing)}.`,
      )
    return toDependency(main, {}, true)
  })
  const stated = [...checks, ...backends]
  const down = locations.flatMap((location) => location.down.flatMap(resolve))
  const settled = new Set(
    [...stated.flatMap(({ shares }) => shares), ...down, ...hidden.flatMap(sharesOf)].map(({ to }) => to),
  )
  return [...stated, ...suggested.filter(({ shares }) => !shares.every(({ to }) => settled.has(to)))]
}
