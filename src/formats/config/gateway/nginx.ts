import type { Origin } from '../../../contract/origin.ts'
import { describeIgnored } from '../../syntax/accounting.ts'
import { type NginxBlock, NginxScope, optionOrigin, parseDirectiveOptions } from '../../syntax/nginx.ts'
import { blockIf } from '../../syntax/notice.ts'
import { allOf, shareOrigin } from '../../syntax/origins.ts'
import { FieldReader } from '../../syntax/source.ts'
import { type Config, noticeIf } from '../config.ts'
import { findZones, readScopeLimits, UNUSED_ZONE, type Zones } from '../limits/nginx.ts'
import {
  FREE_RETRY,
  findNginxRoutes,
  isInStream,
  locateServers,
  type NginxRoute,
  namesOfBlock,
  readNextUpstream,
} from '../nginx-routes.ts'
import {
  DISCOVERY_NOTICE,
  type GatewayPart,
  type GatewayRoute,
  type GatewayScope,
  type GatewaySettings,
  locateRetryConditions,
  locateWeights,
  toRetryPolicy,
} from './gateway.ts'

function balanceOf(scope: NginxScope): GatewaySettings['balance'] {
  if (['hash', 'ip_hash', 'least_time'].some((method) => scope.block.set.has(method))) return undefined
  const random = scope.text('random')
  if (random !== undefined) return random.startsWith('two') ? 'twoChoices' : 'random'
  return scope.text('least_conn') === undefined ? 'roundRobin' : 'leastConnections'
}

const BACKUP = / backup\b/

function upstream(block: NginxBlock): GatewayPart {
  const scope = new NginxScope({ ...block, parent: undefined })
  const lines = scope.lines('server')
  const up = lines.filter((line) => !/ down\b/.test(line))
  const primaries = up.filter((line) => !BACKUP.test(line))
  const discovered = primaries.some((line) => / resolve\b/.test(line))
  const backups = discovered ? [] : up.filter((line) => BACKUP.test(line))
  const used = [...primaries, ...backups]
  const servers = used.map((line) => {
    const options = new FieldReader(parseDirectiveOptions(line.replace(/^\S+/, 'address')), 'server')
    return {
      weight: options.integer('weight', 1) ?? options.fallback('weight', 1),
      maxFails: options.integer('maxFails', 0) ?? options.defaultFor('maxFails', 1),
      failTimeout: options.time('failTimeout', 1000) ?? options.defaultFor('failTimeout', 10_000),
      notices: options.finish('address', 'resolve', 'backup'),
    }
  })
  const { maxFails, failTimeout } = servers[0] ?? {}
  const isSingleServer = lines.length === 1 && !discovered
  const differ = servers.some((server) => server.maxFails !== maxFails || server.failTimeout !== failTimeout)
  const varies = (key: 'maxFails' | 'failTimeout'): boolean =>
    new Set(servers.flatMap((server) => server[key] ?? [])).size > 1
  const isKnownToDiffer =
    varies('maxFails') || varies('failTimeout') || (differ && servers.some((server) => server.maxFails === 0))
  const indices = [false, true].flatMap((isBackup) =>
    lines.flatMap((line, index) => (!/ down\b/.test(line) && BACKUP.test(line) === isBackup ? index : [])),
  )
  const inServers = (option: string): readonly Origin[] =>
    indices.slice(0, used.length).map((index) => optionOrigin(block, 'server', index, option))
  return {
    weights: discovered ? [] : servers.map(({ weight }) => weight),
    settings: {
      balance: balanceOf(scope),
      choices: 2,
      // If every primary server is marked `down`, the backups get all requests, and so count as ordinary servers.
      backups: primaries.length > 0 ? backups.length : 0,
      ...(maxFails === 0 ? { guard: 'none' } : { guard: 'nginx', maxFails, failTimeout }),
      ...(isKnownToDiffer && { serversDiffer: true }),
      ...(used.length === 1 && !discovered && { spareServer: !isSingleServer }),
    },
    origins: {
      balance: scope.origin('least_conn', 'random'),
      ...shareOrigin(locateServers(block), 'backends', 'spareServer', 'serversDiffer'),
      backups: allOf(inServers('backup')),
      ...shareOrigin(allOf(inServers('max_fails')), 'guard', 'maxFails'),
      failTimeout: allOf(inServers('fail_timeout')),
      ...locateWeights(inServers('weight')),
    },
    notices: [
      ...servers.flatMap(({ notices }) => notices),
      ...scope.finish(),
      ...noticeIf(up.length < lines.length, 'Ignored servers marked down.'),
      ...noticeIf(used.length < up.length, 'Ignored the backup servers of a group that is discovered at run time.'),
      ...noticeIf(
        used.length === 1 && lines.length > 1,
        'Because the group lists another server, NGINX applies max_fails to the only one in use.',
      ),
      ...blockIf(
        differ,
        ['maxFails'],
        'The servers differ in max_fails or fail_timeout. The first server’s values are used for all.',
      ),
      ...noticeIf(discovered, DISCOVERY_NOTICE),
      ...noticeIf(
        isSingleServer,
        'With one server in the group, NGINX ignores max_fails. It repeats a request only after an error on a reused connection.',
      ),
      ...noticeIf(
        !isSingleServer && maxFails === 1,
        'With max_fails=1, one failure makes a server unavailable for fail_timeout.',
      ),
    ],
  }
}

function location(scope: NginxScope, route: NginxRoute, servers: number | undefined): GatewayPart {
  const {
    readTimeout: tryTimeout,
    conditions,
    invalidConditions,
    tries: maxAttempts,
    retryDeadline,
    origins,
  } = readNextUpstream(scope, route)
  const has = (word: string) => conditions.includes(word)
  const tries = maxAttempts === 0 ? servers : maxAttempts
  const policy = toRetryPolicy({
    retryConnect: has('error'),
    retryResets: has('error'),
    retryTimeouts: has('timeout'),
    retryRejections: has('http_503'),
    retryErrors: has('http_500'),
  })
  // The lab's 503 stands for all three gateway errors.
  const simulated = (word: string) =>
    /^(off|error|timeout|non_idempotent|http_50[03])$/.test(word) || (has('http_503') && /^http_50[24]$/.test(word))
  const timeout = retryDeadline === 0 ? tries && tryTimeout && tries * tryTimeout : retryDeadline
  const triesOrigin = allOf(
    origins.tries,
    has('off') ? origins.conditions : undefined,
    maxAttempts === 0 ? locateServers(route.upstream) : undefined,
  )
  const directive = `${route.module}_next_upstream`
  return {
    settings: {
      tries,
      tryTimeout,
      timeout,
      ...(!has('off') && policy),
      retryPosts: has('non_idempotent'),
      retryBackoff: 0,
      budget: 'none',
      longLived: false,
    },
    origins: {
      ...locateRetryConditions(origins.conditions),
      tries: triesOrigin,
      tryTimeout: origins.readTimeout,
      timeout: allOf(origins.retryDeadline, ...(retryDeadline === 0 ? [origins.readTimeout, triesOrigin] : [])),
      retryPosts: origins.conditions,
    },
    notices: [
      ...(route.notices ?? []),
      ...noticeIf(
        retryDeadline,
        `${directive}_timeout only prevents further retries. This lab also aborts the current attempt.`,
      ),
      ...noticeIf(
        maxAttempts === 0 && servers !== 1,
        'Attempts are unlimited, so one poison request can reach every server.',
      ),
      ...noticeIf(has('error') && !has('off') && maxAttempts !== 0, FREE_RETRY),
      ...noticeIf(maxAttempts === 0 && !servers, 'Set “Max attempts” to your number of servers.'),
      ...noticeIf(!route.upstream, `No upstream block was found for ${route.host}, so the backends are assumed.`),
      ...describeIgnored(directive, [...conditions.filter((word) => !simulated(word)), ...invalidConditions]),
    ],
  }
}

/** The stream module balances connections instead of requests, and moves on only if a connection fails. */
function streamServer(scope: NginxScope, servers: number | undefined): GatewayPart {
  scope.text('proxy_pass')
  const maxAttempts = scope.integer('proxy_next_upstream_tries', 0)
  const isOff = scope.text('proxy_next_upstream') === 'off'
  const tries = isOff ? 1 : maxAttempts === 0 ? servers : maxAttempts
  return {
    settings: { longLived: true, tries, retryOn: 'connect', retryPosts: false, retryBackoff: 0, budget: 'none' },
    origins: { tries: scope.origin('proxy_next_upstream_tries', 'proxy_next_upstream') },
    notices: ['A stream server balances connections and does not see requests, so the timeouts are assumed.'],
  }
}

function limitStatus(scope: NginxScope): GatewayPart {
  const status = scope.integer('limit_req_status', 503)
  return {
    settings: { limit503: status === undefined ? undefined : status === 503 },
    origins: { limit503: scope.origin('limit_req_status') },
    notices: noticeIf(
      status && status !== 503 && status !== 429,
      `This lab rejects rate-limited requests with 429 instead of the limit_req_status ${status}.`,
    ),
  }
}

const UNUSED_UPSTREAM: GatewayPart = {
  settings: {},
  notices: ['No proxy_pass refers to this upstream, so attempts and timeouts are assumed.'],
}

function readBlock(block: NginxBlock, zones: Zones, servers: NginxBlock | undefined, route?: NginxRoute): GatewayScope {
  const scope = new NginxScope(block)
  const group = servers && upstream(servers)
  const limits = readScopeLimits(scope, zones)
  const count = group?.weights?.length || undefined
  const parts = [
    group,
    route ? (isInStream(block) ? streamServer(scope, count) : location(scope, route, count)) : group && UNUSED_UPSTREAM,
    limits.length > 0 ? limitStatus(scope) : undefined,
  ]
  return { parts: parts.filter((part) => part !== undefined), limits, early: limits, unread: scope.finish() }
}

/**
 * Lists the locations that proxy requests (those with an upstream block first), then other blocks with a limit, then
 * unused upstreams. In a fragment that proxies nothing, limits are combined with the first upstream.
 */
export function findNginxGateways(config: Config): readonly GatewayRoute[] {
  const { blocks, routes, selection } = findNginxRoutes(config)
  const zones = findZones(blocks)
  const used = new Set(routes.flatMap((route) => [route.block, route.upstream]))
  const unused = blocks.filter((block) => !used.has(block))
  const upstreams = unused.filter(({ name, set }) => name.startsWith('upstream ') && set.has('server'))
  const limited = unused.filter(({ set }) => set.has('limit_req'))
  const all = [
    ...selection.putDefaultFirst(routes.toSorted((a, b) => Number(!a.upstream) - Number(!b.upstream))).map((route) => ({
      name: route.upstream ? `${route.upstream.name} in ${route.name}` : route.name,
      aliases: route.aliases,
      read: () => readBlock(route.block, zones, route.upstream, route),
    })),
    ...limited
      .filter(({ name }) => routes.length === 0 || name.startsWith('location'))
      .map((block) => ({
        name: block.name || 'limit_req',
        aliases: namesOfBlock(block),
        read: () => readBlock(block, zones, routes.length === 0 ? upstreams[0] : undefined),
      })),
    ...upstreams.slice(routes.length === 0 && limited.length > 0 ? 1 : 0).map((block) => ({
      name: block.name,
      aliases: [block.name.replace('upstream ', '')],
      read: () => readBlock(block.parent ?? block, zones, block),
    })),
  ]
  if (all.length === 0 && zones.size > 0)
    return [
      {
        name: 'limit_req_zone',
        system: 'nginx',
        read: () => ({ parts: [], limits: [UNUSED_ZONE], early: [], unread: [] }),
      },
    ]
  return all.map((entry) => ({ ...entry, system: 'nginx' }))
}
