import { formatDuration, pluralize } from '../../../base/units.ts'
import { describeIgnored } from '../../syntax/accounting.ts'
import { type NginxBlock, NginxScope } from '../../syntax/nginx.ts'
import type { Notice } from '../../syntax/notice.ts'
import { allOf } from '../../syntax/origins.ts'
import { type Config, noticeIf } from '../config.ts'
import { FREE_RETRY, findNginxRoutes, locateServers, type NginxRoute, readNextUpstream } from '../nginx-routes.ts'
import type { CallPolicy } from './policy.ts'

const MAX_FAILS = 'This lab does not simulate max_fails, which makes NGINX skip a server after failures.'

/** Counts the servers that NGINX may attempt, and names the other settings of their group. */
function readUpstream(upstream: NginxBlock): {
  readonly servers: number
  readonly hasOtherServers: boolean
  readonly notices: readonly Notice[]
} {
  const scope = new NginxScope({ ...upstream, parent: undefined })
  const servers = scope.lines('server').filter((line) => !/ down\b/.test(line))
  const options = servers.flatMap((line) => line.split(' ').slice(1)).map((option) => option.split('=')[0] ?? '')
  const ejects = servers.length > 1 && servers.some((line) => !/\bmax_fails=0\b/.test(line))
  return {
    servers: Math.max(1, servers.length),
    hasOtherServers: ejects || servers.some((line) => / backup\b/.test(line)),
    notices: [
      ...noticeIf(ejects, MAX_FAILS),
      ...scope.finish(),
      ...describeIgnored(`the servers of ${upstream.name}`, options),
    ],
  }
}

function readRoute(route: NginxRoute, upstream: ReturnType<typeof readUpstream> | undefined): CallPolicy {
  const { name, aliases, block, module, host, annotations } = route
  const scope = new NginxScope(block)
  const { readTimeout, conditions, invalidConditions, tries, retryDeadline, origins } = readNextUpstream(scope, route)
  const maxAttempts = Math.min(tries || Infinity, upstream?.servers ?? (tries || 1))
  const attempts =
    retryDeadline && readTimeout ? Math.min(maxAttempts, Math.ceil(retryDeadline / readTimeout)) : maxAttempts
  const servers = locateServers(route.upstream)
  const unmodelled = conditions.filter((word) => !/^(off|error|timeout|http_50[03])$/.test(word))
  return {
    name,
    aliases,
    totalTimeout: undefined,
    perTryTimeout: readTimeout,
    retries: attempts - 1,
    retryOn: {
      connect: conditions.includes('error'),
      errors: conditions.includes('http_500'),
      rejections: conditions.includes('http_503'),
      timeouts: conditions.includes('timeout'),
    },
    backoff: 1,
    backoffKind: 'fixed',
    budget: 'none',
    origins: {
      perTryTimeout: origins.readTimeout,
      retries: allOf(origins.tries, origins.retryDeadline, maxAttempts === upstream?.servers ? servers : undefined),
      retryOn: origins.conditions,
      hasOtherServers: servers,
    },
    ...(upstream?.hasOtherServers && { hasOtherServers: true }),
    ...(retryDeadline &&
      readTimeout &&
      attempts < maxAttempts &&
      conditions.includes('timeout') && {
        lostAttempts:
          `An attempt may take ${formatDuration(readTimeout)} (${module}_read_timeout), and none starts after ` +
          `${formatDuration(retryDeadline)} (${module}_next_upstream_timeout). If they time out, only ${attempts} of ` +
          `${maxAttempts} attempts ${pluralize(attempts, 'is', 'are')} made.`,
      }),
    notices: [
      ...(route.notices ?? []),
      `${module}_read_timeout applies between two reads. This lab applies it to the whole response.`,
      ...noticeIf(
        !upstream && !annotations,
        `No upstream block was found for ${host}. Each of its servers is taken to get one attempt.`,
      ),
      ...noticeIf(
        annotations && attempts > 1,
        `The service is assumed to have at least ${attempts} pods, one for each attempt.`,
      ),
      ...noticeIf(tries === undefined, `${module}_next_upstream_tries is simulated as ${maxAttempts} instead.`),
      ...noticeIf(
        tries && tries > maxAttempts,
        `${module}_next_upstream_tries is ${tries}, but the upstream has only ${maxAttempts} servers.`,
      ),
      ...noticeIf(
        attempts < maxAttempts,
        `${module}_next_upstream_timeout leaves time for ${attempts} of ${maxAttempts} attempts.`,
      ),
      ...noticeIf(
        retryDeadline && attempts === maxAttempts,
        `Ignored ${module}_next_upstream_timeout, which leaves time for every attempt.`,
      ),
      ...noticeIf(conditions.includes('error'), FREE_RETRY),
      ...describeIgnored(`${module}_next_upstream`, [...unmodelled, ...invalidConditions]),
      ...(upstream?.notices ?? []),
      ...scope.finish(),
    ],
  }
}

/**
 * Reads each NGINX block that proxies requests. On new connections, NGINX attempts each server at most once, within
 * `proxy_next_upstream_tries` and `proxy_next_upstream_timeout` (`ngx_http_upstream_next`).
 */
export function readNginxPolicies(config: Config): readonly CallPolicy[] {
  const { routes, selection } = findNginxRoutes(config)
  const used = new Set(routes.map(({ upstream }) => upstream))
  const upstreams = new Map([...used].map((block) => [block, block && readUpstream(block)]))
  return selection.putDefaultFirst(routes).map((route) => readRoute(route, upstreams.get(route.upstream)))
}
