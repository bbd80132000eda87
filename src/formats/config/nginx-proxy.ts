import type { Millis } from '../../base/units.ts'
import { describeIgnored } from '../syntax/accounting.ts'
import { findDirectiveOwner, NginxScope, parseDirectiveOptions } from '../syntax/nginx.ts'
import type { Notice } from '../syntax/notice.ts'
import { NginxLocations, type Reach } from './nginx-locations.ts'
import { findNginxRoutes, isInStream, type NginxRoute, readNextUpstream } from './nginx-routes.ts'

export interface NginxFile {
  /** Without its folder. */
  readonly name: string
  readonly text: string
}

export interface UpstreamServer {
  readonly host: string
  /** 0 for a server that is marked `backup`. */
  readonly weight: number
}

/** A block of an NGINX configuration that passes requests on. */
export interface ProxiedLocation {
  readonly name: string
  /** The name of the upstream block, or the only host. */
  readonly upstream: string
  readonly servers: readonly UpstreamServer[]
  /** The hosts of the servers that are marked `down`. */
  readonly down: readonly string[]
  /** Whether a request moves on to another server if one cannot be reached. */
  readonly failsOver: boolean
  /** Undefined if it is invalid, and for a stream, which has no requests. */
  readonly readTimeout: Millis | undefined
  readonly reach: Reach
  /** The location that must allow each request first, from `auth_request`. */
  readonly guard: ProxiedLocation | undefined
}

/** Files of NGINX's own distribution, which set only headers and types. */
const STOCK_FILE = /^(?:mime\.types|\w+_params|fastcgi\.conf)$/
const INCLUDE = /(?<=^|[;{}])([ \t]*)include\s+["']?([^\s;"']{1,300})["']?\s*;/gm
const MAX_FILES = 200
/** Bounds a text in which many blocks include a large file. */
const MAX_LENGTH = 2_000_000

/** Whether a text has a directive that ends as those of NGINX do. */
export const isNginxText = (text: string): boolean => /\S;[ \t]*(?:$|[#}])/m.test(text)

/** Joins the files into one text, with each `include` replaced by the files whose names match it. */
function inlineIncludes(files: readonly NginxFile[]): string {
  const nameOf = ({ name }: NginxFile): string => name.replace(/\.template$/, '')
  const patternsIn = ({ text }: NginxFile) => [...text.matchAll(INCLUDE)].map(([, , path]) => path!.split('/').at(-1)!)
  const named = new Set(files.flatMap(patternsIn))
  const isMain = ({ text }: NginxFile): boolean => /^\s*(?:http|events)\s*\{/m.test(text)
  const select = (pattern: string): readonly NginxFile[] =>
    files.filter((file) =>
      pattern.startsWith('*')
        ? nameOf(file).endsWith(pattern.slice(1)) && !named.has(nameOf(file)) && !isMain(file)
        : nameOf(file) === pattern,
    )
  const inlined = new Set<NginxFile>()
  let length = 0
  function expand(file: NginxFile, parents: readonly NginxFile[]): string {
    inlined.add(file)
    length += file.text.length + 1000
    return file.text.replace(INCLUDE, (directive, indent: string, path: string) => {
      const pattern = path.split('/').at(-1)!
      const isWildcard = pattern.startsWith('*')
      if (STOCK_FILE.test(pattern) || (isWildcard && /modules/.test(path))) return ''
      // A wildcard takes only the files that nothing has included yet.
      const found = select(pattern).filter((other) => !(isWildcard ? inlined.has(other) : parents.includes(other)))
      if (found.length === 0 || length > MAX_LENGTH) return isWildcard ? '' : directive
      return `${indent}${found.map((other) => expand(other, [...parents, other])).join('\n')}\n`
    })
  }
  const rank = (file: NginxFile): number => (isMain(file) ? 0 : named.has(nameOf(file)) ? 2 : 1)
  return files
    .toSorted((a, b) => rank(a) - rank(b))
    .map((file) => (inlined.has(file) ? '' : expand(file, [file])))
    .join('\n')
}

function readServers({ host, upstream }: NginxRoute) {
  return (upstream?.set.get('server') ?? [host]).map((line) => {
    const [address = '', ...rest] = line.split(' ')
    return { host: address.split(':')[0]!.toLowerCase(), options: parseDirectiveOptions(rest.join(' ')) }
  })
}

function readLocation(
  route: NginxRoute,
  reach: Reach,
  guard: ProxiedLocation | undefined,
): ProxiedLocation & { notices: readonly Notice[] } {
  const { block, host, name } = route
  const scope = new NginxScope(block)
  const { readTimeout, tries } = readNextUpstream(scope, route)
  const servers = readServers(route)
  return {
    name,
    upstream: host,
    servers: servers
      .filter(({ options }) => !options['down'])
      .map(({ host, options }) => ({
        host,
        weight: options['backup'] ? 0 : Math.max(1, Number(options['weight']) || 1),
      })),
    down: servers.flatMap(({ host, options }) => (options['down'] ? host : [])),
    // Even without a second try, `max_fails` takes a failed server out of rotation.
    failsOver: tries !== 1 || servers.some(({ options }) => options['max_fails'] !== '0'),
    readTimeout: isInStream(block) ? undefined : readTimeout,
    reach,
    guard,
    notices: scope.finish().filter((notice) => typeof notice === 'string' || notice.kind !== 'ignored'),
  }
}

const USED_DIRECTIVE =
  /^(?:(?:proxy|grpc|fastcgi|uwsgi|scgi)_(?:pass|read_timeout)|server|server_name|listen|internal|include|auth_request)$/
const USED_OPTION = /^(?:weight|backup|down|)$/

/**
 * Reads where an NGINX server sends requests. `notices` name every directive and server option that the locations do
 * not represent.
 */
export function readNginxProxy(files: readonly NginxFile[]): {
  readonly locations: readonly ProxiedLocation[]
  readonly notices: readonly Notice[]
} {
  const { blocks, routes: all } = findNginxRoutes({ text: inlineIncludes(files.slice(0, MAX_FILES)), documents: [] })
  const routes = all.slice(0, MAX_FILES)
  const selection = new NginxLocations(blocks, (block) => routes.some((route) => route.block === block))
  const guards = routes.map(({ block }) => {
    const uri = findDirectiveOwner(block, 'auth_request')?.set.get('auth_request')?.[0]
    const target = uri === undefined ? undefined : selection.match(block, uri)
    return target === block ? undefined : routes.find((route) => route.block === target)
  })
  const locations = routes.flatMap((route, index) => {
    const guard = guards[index]
    const reach = selection.reachOf(route.block)
    const isSubrequest = reach === 'none' && guards.includes(route)
    return isSubrequest ? [] : readLocation(route, reach, guard && readLocation(guard, 'none', undefined))
  })
  const directives = blocks
    .filter(({ name }) => !/^(?:map|geo|types|split_clients)\b/.test(name))
    .flatMap(({ set }) => [...set.keys()])
    .filter((key) => !USED_DIRECTIVE.test(key) || (key === 'auth_request' && !guards.some(Boolean)))
  const options = routes
    .flatMap(readServers)
    .flatMap((server) => Object.keys(server.options))
    .filter((key) => !USED_OPTION.test(key))
  const skipped = [...options, ...directives].map((key) => key.slice(0, 60))
  // The list of names is limited, so those that affect failures come first.
  const affectsFailures = (key: string): number =>
    Number(/timeout|upstream|limit|conn|fail|worker|cache|hash/.test(key))
  skipped.sort((a, b) => affectsFailures(b) - affectsFailures(a))
  return {
    locations,
    notices: [...locations.flatMap(({ notices }) => notices), ...describeIgnored('the NGINX configuration', skipped)],
  }
}
