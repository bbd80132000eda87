import type { Origins } from '../../../contract/origin.ts'
import {
  directiveOrigin,
  findDirectiveOwner,
  type NginxBlock,
  NginxScope,
  optionOrigin,
  parseDirectiveOptions,
} from '../../syntax/nginx.ts'
import { allOf, onlyStated, shareOrigin } from '../../syntax/origins.ts'
import { FieldReader } from '../../syntax/source.ts'
import { type Config, noticeIf, type ReadFailure } from '../config.ts'
import { findNginxRoutes, type NginxRoute, namesOfBlock } from '../nginx-routes.ts'
import { type RateLimit, validateRateLimit } from './limit.ts'
import { type LimitEntry, readableLimits, withSets } from './sets.ts'

interface Zone {
  /** The arguments of its `limit_req_zone`. */
  readonly line: string
  /** Its key comes from `map` or `geo`, which can exempt a request by giving it an empty key. */
  readonly isKeyMapped: boolean
  readonly origins: Origins
}

/** The declared zones, by name. */
export type Zones = ReadonlyMap<string | undefined, Zone>

function keyOf(zone: string): RateLimit['by'] {
  if (/remote_addr|forwarded_for|real_ip|connecting_ip/.test(zone)) return 'address'
  return /^"?\$(server_name|host)\b|^[^$]*$/.test(zone) ? 'everyone' : 'user'
}

/** The directives that replace `$remote_addr`, and so decide who counts as one client. */
const REAL_IP = ['real_ip_header', 'set_real_ip_from', 'real_ip_recursive']

/**
 * Reads one `limit_req`. Excess requests pass immediately up to `delay`, are delayed up to `burst`, and are rejected
 * beyond that (ngx_http_limit_req_module.c). So 1 + delay requests pass at once, or 1 + burst with `nodelay`.
 */
function limitReq(line: string, index: number, scope: NginxScope, zones: Zones): RateLimit | ReadFailure {
  const options = new FieldReader(parseDirectiveOptions(line), 'limit_req')
  const name = String(options.take('zone'))
  const { line: zone, isKeyMapped, origins } = zones.get(name) ?? {}
  if (zone === undefined)
    return {
      failed: `The rate of zone ${name} is missing: paste its limit_req_zone line too.`,
      near: ['limit_req', `zone=${name}`],
    }
  const rate = parseDirectiveOptions(zone)['rate'] ?? ''
  const [, count, unit] = /^(\d+)(?:r\/([sm]))?$/.exec(rate) ?? []
  if (!count)
    return {
      failed: `The rate of zone ${name} must be an integer followed by r/s or r/m, but is “${rate.slice(0, 60)}”.`,
      near: [`zone=${name}:`],
    }
  const window = unit === 'm' ? 60_000 : 1000
  const burst = options.integer('burst', 0) ?? 0
  const delay = options.flag('nodelay') ? burst : Math.min(burst, options.integer('delay', 0) ?? 0)
  const unreadable = ['burst', 'delay'].find((key) => options.defaultFor(key, 0) === undefined)
  if (unreadable)
    return {
      failed: `The ${unreadable} of zone ${name} must be an integer.`,
      near: [`zone=${name} `, `${unreadable}=`],
    }
  const by = keyOf(zone)
  const [key] = zone.split(' ')
  const hasRealIp =
    /\$\{?(?:binary_)?remote_addr\b/.test(zone) && REAL_IP.flatMap((directive) => scope.lines(directive)).length > 0
  // Read the flag only if it is set, so that a missing include does not make it unread: it changes no limit.
  const isDryRun = scope.lines('limit_req_dry_run').length > 0 && scope.flag('limit_req_dry_run')
  const owner = findDirectiveOwner(scope.block, 'limit_req')?.name
  return validateRateLimit(
    {
      name: owner ? `zone ${name} in ${owner}` : `zone ${name}`,
      aliases: [name, `zone ${name}`],
      kind: 'bucket',
      limit: Number(count),
      window,
      burst: 1 + delay,
      maxWait: ((burst - delay) * window) / Number(count),
      ...(burst > delay && { maxWaiting: burst - delay }),
      by,
      ...(isKeyMapped && { isKeyMapped }),
      ...(hasRealIp && { hasRealIp }),
      ...(isDryRun && { isDryRun }),
      origins: {
        ...origins,
        ...shareOrigin(optionOrigin(scope.block, 'limit_req', index, 'delay', 'burst', 'nodelay'), 'burst', 'maxWait'),
        hasRealIp: onlyStated(scope.origin(...REAL_IP)),
        isDryRun: scope.origin('limit_req_dry_run'),
      },
      notices: [
        ...options.finish(),
        ...noticeIf(
          isKeyMapped,
          `Zone ${name} applies only to the requests that its key ${key} selects. The key comes from a map or geo ` +
            'block, which is not evaluated, and NGINX does not limit a request whose key is empty.',
        ),
        ...noticeIf(by === 'user', `Each value of ${key} counts as one user.`),
        ...noticeIf(
          burst === 0,
          'Without burst, NGINX rejects any request that follows the previous one sooner than the rate allows.',
        ),
        ...noticeIf(isDryRun, 'limit_req_dry_run is on, so NGINX rejects nothing. This lab enforces the limit.'),
      ],
    },
    [`zone=${name}:`],
  )
}

/** ingress-nginx uses `nodelay` and sets `burst` to the limit times a multiplier, which defaults to 5. */
function ingressLimits(scope: NginxScope): readonly (RateLimit | ReadFailure)[] {
  return Object.entries({ rps: 1000, rpm: 60_000 }).flatMap(([unit, window]) => {
    if (!scope.block.set.has(`limit_${unit}`)) return []
    const source = new FieldReader(
      { [unit]: scope.text(`limit_${unit}`), burstMultiplier: scope.text('limit_burst_multiplier') },
      'limit',
    )
    const multiplier = source.integer('burstMultiplier', 1) ?? source.defaultFor('burstMultiplier', 5)
    const limit = source.integer(unit, 1)
    const burst = limit && multiplier && 1 + limit * multiplier
    return validateRateLimit(
      {
        name: `limit-${unit}`,
        kind: 'bucket',
        limit,
        window,
        burst,
        by: 'address',
        origins: {
          limit: scope.origin(`limit_${unit}`),
          burst: scope.origin(`limit_${unit}`, 'limit_burst_multiplier'),
        },
        notices: source.notices,
      },
      [multiplier ? `limit-${unit}` : 'limit-burst-multiplier'],
    )
  })
}

/**
 * Reads the lowest `limit_conn` of a block and of its nested blocks (`heirs`), or ingress-nginx's `limit-connections`.
 */
function readConcurrency(scope: NginxScope, heirs: readonly NginxBlock[]): Pick<RateLimit, 'concurrency' | 'notices'> {
  const nested = heirs.flatMap(({ set }) => set.get('limit_conn') ?? [])
  const counts = [...new Set([...scope.lines('limit_conn'), ...scope.lines('limit_connections'), ...nested])].map(
    (line) => new FieldReader({ number: line.split(' ').at(-1) }, 'limit_conn'),
  )
  const limits = counts.flatMap((count) => count.integer('number', 0) || [])
  return {
    concurrency: limits.length > 0 ? limits.reduce((a, b) => Math.min(a, b)) : undefined,
    notices: counts.flatMap(({ notices }) => notices),
  }
}

export function findZones(blocks: readonly NginxBlock[]): Zones {
  const declared = blocks.flatMap((block) =>
    (block.set.get('limit_req_zone') ?? []).map((line, index) => {
      const rate = optionOrigin(block, 'limit_req_zone', index, 'rate')
      return {
        line,
        origins: { limit: rate, window: rate, by: directiveOrigin(block, 'limit_req_zone', index, /(\S+)/) },
      }
    }),
  )
  const mapped = new Set(blocks.flatMap(({ name }) => /^(?:map|geo) (?:.* )?\$(\w+)$/.exec(name)?.[1] ?? []))
  // A key with any other part is never empty.
  const isMapped = (key = ''): boolean =>
    key.replace(/\$\{?(\w+)\}?/g, (variable, name: string) => (mapped.has(name) ? '' : variable)) === ''
  return new Map(
    declared.map(({ line, origins }) => [
      parseDirectiveOptions(line)['zone']?.split(':')[0],
      { line, origins, isKeyMapped: isMapped(line.split(' ')[0]) },
    ]),
  )
}

/** Reads the limits that hold for one block: its own, or else those of its nearest ancestor that has any. */
export function readScopeLimits(scope: NginxScope, zones: Zones): readonly (RateLimit | ReadFailure)[] {
  scope.lines('limit_req_zone')
  return [
    ...scope.lines('limit_req').map((line, index) => limitReq(line, index, scope, zones)),
    ...ingressLimits(scope),
  ]
}

/** The error for a file that declares zones but applies none. */
export const UNUSED_ZONE: ReadFailure = {
  failed: 'limit_req_zone has no effect by itself: paste its limit_req line too.',
  code: 'incomplete',
  near: ['limit_req_zone'],
}

/** Collects, for each block with `limit_req`, the names of all blocks that its limits hold for. */
function namesByOwner(
  blocks: readonly NginxBlock[],
  routes: readonly NginxRoute[],
): ReadonlyMap<NginxBlock, readonly (string | undefined)[]> {
  const aliases = new Map(routes.map((route) => [route.block, route.aliases]))
  const names = new Map<NginxBlock, (string | undefined)[]>()
  for (const block of blocks) {
    const owner = findDirectiveOwner(block, 'limit_req')
    if (owner && !names.has(owner)) names.set(owner, [])
    if (owner) names.get(owner)?.push(...(aliases.get(block) ?? namesOfBlock(block)))
  }
  return names
}

/** Reads every NGINX `limit_req` directive and ingress-nginx rate limit annotation. A block's limits form a set. */
export function readNginxLimits(config: Config): readonly LimitEntry[] {
  const { blocks, routes, selection } = findNginxRoutes(config)
  const zones = findZones(blocks)
  const owners = namesByOwner(blocks, routes)
  if (zones.size > 0 && owners.size === 0) return [UNUSED_ZONE]
  const heirs = Map.groupBy(blocks, (block) => findDirectiveOwner(block, 'limit_req'))
  const ingresses = routes
    .filter(({ annotations }) => annotations)
    .map(({ block, aliases = [] }) => [block, aliases] as const)
  const entries = [...owners, ...ingresses].map(([block, names]) => ({ block, names }))
  return selection.putDefaultFirst(entries).flatMap(({ block, names }) => {
    const scope = new NginxScope(block)
    const limits = readScopeLimits(scope, zones)
    const { concurrency, notices } = readConcurrency(scope, heirs.get(block) ?? [])
    const concurrencyOrigin = allOf(
      [block, ...(heirs.get(block) ?? [])].map((own) => directiveOrigin(own, 'limit_conn', 0, /(\d+)\s*$/)),
      scope.origin('limit_connections'),
    )
    const ignored = [...notices, ...scope.finish()]
    // Ignore a wildcard include in the block that defines the zones, such as `conf.d/*.conf`: it holds other servers.
    const missingFile = scope
      .listMissingIncludes()
      .find((path) => !(path.includes('*') && block.set.has('limit_req_zone')))
    // A zone often has the name of its upstream, and that name selects the zone.
    const zoneNames = new Set(readableLimits(limits).flatMap(({ aliases = [] }) => aliases))
    const aliases = names.filter((name) => !zoneNames.has(name))
    const named = limits.map((limit) =>
      'failed' in limit
        ? limit
        : {
            ...limit,
            ...(missingFile && { missingFile }),
            ...(concurrency && { concurrency }),
            origins: { ...limit.origins, concurrency: concurrencyOrigin },
            aliases: [...(limit.aliases ?? []), ...aliases],
            notices: [...limit.notices, ...ignored],
          },
    )
    const name = block.name ? `all limits of ${block.name}` : 'all limits'
    return withSets(named, [{ name, aliases, limits: readableLimits(named), notices: [] }])
  })
}
