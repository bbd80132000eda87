import type { Origin } from '../../contract/origin.ts'
import { type Fields, isFields } from '../syntax/fields.ts'
import {
  directiveOrigin,
  findDirectiveOwner,
  type NginxBlock,
  type NginxScope,
  parseNginxBlocks,
} from '../syntax/nginx.ts'
import { readOnly } from '../syntax/origins.ts'
import { placeOf, renameFields } from '../syntax/places.ts'
import { collectNested, fieldOf, findObjectsWith, itemsOf, scalarText } from '../syntax/source.ts'
import type { Named } from './choose.ts'
import type { Config } from './config.ts'
import { NginxLocations } from './nginx-locations.ts'

/** A block that passes requests to a backend, or an Ingress that ingress-nginx turns into one. */
export interface NginxRoute extends Named {
  readonly block: NginxBlock
  /** The prefix of the module's directives, such as `proxy` or `grpc`. */
  readonly module: string
  readonly host: string
  readonly upstream: NginxBlock | undefined
  /** The annotations of an Ingress. */
  readonly annotations?: Fields
  /** One message per annotation that ingress-nginx rejects. */
  readonly notices?: readonly string[]
}

/** `ngx_http_upstream_next` gives a try back after an error, but not a timeout, on a cached connection. */
export const FREE_RETRY =
  'An error on a reused upstream connection costs no try, and NGINX reuses them by default since 1.29.7. A request ' +
  'can then reach more servers than in this lab, or one server twice.'

const MODULES = ['proxy', 'grpc', 'fastcgi', 'uwsgi', 'scgi']
const MAX_SERVER_NAMES = 10

/** The names of a block: its path, its server's names, and both combined. */
export function namesOfBlock(block: NginxBlock): readonly string[] {
  const path = /^location (?:[=~^*]+ ?)?(.*)/.exec(block.name)?.[1]
  const servers =
    findDirectiveOwner(block, 'server_name')?.set.get('server_name')?.[0]?.split(' ', MAX_SERVER_NAMES) ?? []
  return path === undefined ? servers : [block.name, path, ...servers, ...servers.map((server) => server + path)]
}

export const isInStream = (block: NginxBlock | undefined): boolean =>
  block !== undefined && (block.name === 'stream' || isInStream(block.parent))

/** Extracts the host of a `proxy_pass` target, following variables that `set` defines. */
function hostOf(block: NginxBlock, target: string): string {
  const resolved = target.slice(0, 300).replace(/\$\{?(\w+)\}?/g, (variable, name: string) => {
    for (let owner: NginxBlock | undefined = block; owner; owner = owner.parent) {
      const line = owner.set
        .get('set')
        ?.slice(0, 100)
        .findLast((item) => item.startsWith(`$${name} `))
      if (line) return line.slice(name.length + 2)
    }
    return variable
  })
  return resolved.replace(/^[^/]*:\/\//, '').replace(/([:/]|(?<!^)\$(request_)?uri).*$/, '')
}

const ANNOTATION = 'nginx.ingress.kubernetes.io/'
/** The default of `proxy-next-upstream-tries` in ingress-nginx. NGINX itself has no limit. */
const INGRESS_TRIES = 3

/** Whether a timeout annotation has a unit. ingress-nginx accepts only an integer, and otherwise keeps its default. */
const hasUnit = ([key, value]: readonly [string, unknown]): boolean =>
  /^proxy-(read|next-upstream)-timeout$/.test(key) && /^\d+(ms|[smhd])$/.test(scalarText(value) ?? '')

const describeUnit = ([key, value]: readonly [string, unknown]): string =>
  `ingress-nginx does not accept ${key}: ${scalarText(value)}, so its default applies. Write seconds without a unit.`

function toBlock(name: string, parent: NginxBlock | undefined, fields: Fields): NginxBlock {
  const settings = Object.entries(fields).filter((setting) => !hasUnit(setting))
  const byDirective = <T>(read: (key: string, value: unknown) => T): Map<string, T[]> =>
    new Map(settings.map(([key, value]) => [key.replaceAll('-', '_'), [read(key, value)]]))
  return {
    name,
    parent,
    set: byDirective((_, value) => scalarText(value) ?? String(value === true)),
    places: byDirective((key) => ({ value: placeOf(fields, key)?.value })),
  }
}

/** An Ingress inherits from the controller's ConfigMap. */
function ingressRoutes(documents: readonly unknown[]): readonly NginxRoute[] {
  const [global = {}] = collectNested(documents, ({ kind, data, metadata }) =>
    kind === 'ConfigMap' && isFields(data) && /nginx/.test(scalarText(fieldOf(metadata, 'name')) ?? '')
      ? [data]
      : undefined,
  )
  const controller = toBlock('', undefined, global)
  return collectNested<NginxRoute>(documents, (fields) => {
    // The controller reads no annotations of a Service or a workload.
    if (/^(Service|Deployment|Pod)$/.test(scalarText(fields['kind']) ?? '') && fields['metadata']) return []
    const annotations = fieldOf(fields, 'metadata', 'annotations') ?? fields['annotations']
    if (!isFields(annotations)) return undefined
    const directives = renameFields(annotations, (key) => key.startsWith(ANNOTATION) && key.slice(ANNOTATION.length))
    const settings = Object.entries(directives)
    if (settings.length === 0) return undefined
    const own = scalarText(fieldOf(fields, 'metadata', 'name'))
    const name = own ? `Ingress ${own}` : 'the Ingress'
    const services = findObjectsWith(fields['spec'], 'service').map((backend) =>
      scalarText(fieldOf(backend, 'service', 'name')),
    )
    const hosts = itemsOf(fieldOf(fields, 'spec', 'rules')).map((rule) => scalarText(fieldOf(rule, 'host')))
    const block = toBlock(name, controller, directives)
    return [
      {
        name,
        aliases: [own, ...hosts, ...services],
        block,
        module: 'proxy',
        host: services[0] ?? name,
        upstream: undefined,
        annotations,
        notices: [...Object.entries(global), ...settings].filter(hasUnit).map(describeUnit),
      },
    ]
  })
}

/** The blocks and routes of an NGINX configuration, in file order, followed by ingress-nginx resources. */
export function findNginxRoutes({ source, documents }: Pick<Config, 'source' | 'documents'>): {
  readonly blocks: readonly NginxBlock[]
  readonly routes: readonly NginxRoute[]
  readonly selection: NginxLocations
} {
  const blocks = parseNginxBlocks(source)
  const upstreams = new Map(blocks.filter(({ set }) => set.has('server')).map((block) => [block.name, block]))
  const routes = blocks.flatMap((block): NginxRoute[] => {
    const module = MODULES.find((prefix) => block.set.has(`${prefix}_pass`))
    if (module === undefined) return []
    const target = block.set.get(`${module}_pass`)?.[0] ?? ''
    const host = hostOf(block, target)
    const upstream = upstreams.get(`upstream ${host}`)
    return [
      {
        name: block.name || target.slice(0, 80),
        aliases: [...namesOfBlock(block), host, upstream?.name],
        block,
        module,
        host,
        upstream,
      },
    ]
  })
  const passing = new Set(routes.map(({ block }) => block))
  const selection = new NginxLocations(blocks, (block) => passing.has(block))
  return { blocks, routes: [...routes, ...ingressRoutes(documents)], selection }
}

/** The origin of a value that follows from the servers of an upstream, such as their number. */
export const locateServers = (upstream: NginxBlock | undefined): Origin =>
  readOnly(upstream && directiveOrigin(upstream, 'server'))

const CONDITION = /^(off|error|timeout|invalid_header|denied|non_idempotent|http_\d+)$/

/** Reads a route's read timeout and `*_next_upstream` directives. An invalid value is undefined. */
export function readNextUpstream(scope: NginxScope, { module, annotations }: NginxRoute) {
  scope.text(`${module}_pass`)
  const words = (scope.text(`${module}_next_upstream`) ?? 'error timeout').split(/\s+/)
  const isOff = words.includes('off')
  return {
    readTimeout: scope.duration(`${module}_read_timeout`, 60_000),
    conditions: words.filter((word) => CONDITION.test(word)),
    invalidConditions: words.filter((word) => !CONDITION.test(word)),
    /** 0 means unlimited. */
    tries: isOff ? 1 : scope.integer(`${module}_next_upstream_tries`, annotations ? INGRESS_TRIES : 0),
    retryDeadline: isOff ? 0 : scope.duration(`${module}_next_upstream_timeout`, 0),
    origins: {
      readTimeout: scope.origin(`${module}_read_timeout`),
      conditions: scope.origin(`${module}_next_upstream`),
      tries: scope.origin(`${module}_next_upstream_tries`),
      retryDeadline: scope.origin(`${module}_next_upstream_timeout`),
    },
  }
}
