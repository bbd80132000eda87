// Finds known keys in places where their program does not look for them, as after a mistake in the indentation. Spring
// Boot and gRPC skip such a key, and Kubernetes drops or rejects it. Envoy, NGINX and Kong do not start with one.

import { capNotices, type NoticeLimit } from './notice.ts'
import { outlineText } from './outline/index.ts'
import { findChild, isItem, lineStart, type OutlineNode } from './outline/node.ts'
import { cleanPastedText } from './pasted.ts'
import { countCharacters, describeLine, inReadingOrder, type Project, type ProjectFile } from './project.ts'
import { SPRING_ROOT_KEY } from './properties.ts'
import { TextCache } from './text-cache.ts'
import { traceFile, withText } from './traced-files.ts'
import { type TextPart, TracedText } from './traced-text.ts'

/**
 * A rule for where some keys belong. Its patterns match keys in lower case and without `-` or `_`. A path joins keys
 * with dots, and `[]` is a list item.
 */
interface Placement {
  readonly keys: RegExp
  /** The paths below which the program reads these keys. */
  readonly parent: RegExp
  /** Names the right place for these keys, for the notice. */
  readonly place: string
  /** For keys that have other meanings too: the rule applies only below these paths. */
  readonly within?: RegExp
  /** For keys that have other meanings too: the rule applies only if they have a child key that matches this. */
  readonly child?: RegExp
}

interface Program {
  /** Starts the notice's statement: "Spring Boot ignores". */
  readonly ignores: string
  /** Matches a document's `kind`. If it is omitted, the program reads the documents that have no `kind`. */
  readonly kind?: RegExp
  /** A key that the document must have somewhere. Without it, the text is a snippet whose parent keys are unknown. */
  readonly marker: RegExp
  readonly placements: readonly Placement[]
}

const MODULES = /^(circuitbreaker|timelimiter|retry|ratelimiter|(threadpool)?bulkhead)$/
const ENTRIES = /^(instances|configs|backends|limiters)$/

const inInstance = (modules: string, keys: RegExp): Placement => ({
  keys,
  parent: new RegExp(`(^|\\.)resilience4j\\.(${modules})\\.(instances|configs|backends|limiters)\\.(\\[.*\\]|[^.]+)$`),
  place: `resilience4j.${modules.split('|')[0]}.instances.<name>`,
  within: /(^|\.)resilience4j(\.|$)|^((circuitbreaker|timelimiter|retry|ratelimiter|bulkhead)\.)?instances\./,
})

/**
 * Creates the rule that `keys` belong directly below a path that ends in `place`, such as `spec.http[]`, or in
 * `others`.
 */
const below = (place: string, keys: RegExp, ...others: readonly string[]): Placement => {
  const paths = [place, ...others].map((path) =>
    path
      .toLowerCase()
      .replaceAll('[]', '.[]')
      .replace(/[.[\]]/g, '\\$&'),
  )
  return { keys, place, parent: new RegExp(`(^|\\.)(${paths.join('|')})$`) }
}

const KUBERNETES = 'Kubernetes drops or rejects'
const PROBES = ['readinessProbe', 'startupProbe']

const PROGRAMS: readonly Program[] = [
  {
    ignores: 'Spring Boot ignores',
    marker: /^resilience4j$/,
    placements: [
      { keys: /^resilience4j$/, parent: /^$/, place: '', within: SPRING_ROOT_KEY, child: ENTRIES },
      { ...below('resilience4j', MODULES), child: ENTRIES },
      inInstance(
        'circuitbreaker',
        /^(slidingwindow(type|size)|(failure|slowcall)(rate|duration)threshold|minimumnumberofcalls)$/,
      ),
      inInstance('circuitbreaker', /^(\w+in(half)?openstate|recordexceptions)$/),
      inInstance('timelimiter|ratelimiter', /^timeoutduration$/),
      inInstance('ratelimiter', /^limit(for|refresh)period$/),
      inInstance('retry', /^(max(retry)?attempts|waitduration|retryexceptions)$/),
      inInstance('bulkhead', /^maxconcurrentcalls$/),
    ],
  },
  {
    ignores: 'gRPC ignores',
    marker: /^methodconfig$/,
    placements: [
      below('methodConfig[]', /^(retry|hedging)policy$/),
      { ...below('methodConfig[]', /^timeout$/), within: /^$|(^|\.)methodconfig\./ },
      { keys: /^retrythrottling$/, parent: /^$/, place: '', within: /(^|\.)methodconfig\./ },
    ],
  },
  {
    ignores: KUBERNETES,
    kind: /^DestinationRule$/,
    marker: /^spec$/,
    placements: [
      below('spec', /^trafficpolicy$/, 'subsets[]'),
      below('trafficPolicy', /^(outlierdetection|connectionpool|loadbalancer)$/, 'portLevelSettings[]'),
      below('connectionPool', /^(http|tcp)$/),
      below('connectionPool.http', /^(http1maxpendingrequests|http2maxrequests|maxretries)$/),
      below('connectionPool.tcp', /^(maxconnections|connecttimeout)$/),
      below('outlierDetection', /^(consecutive\w+|baseejectiontime|maxejectionpercent|minhealthpercent)$/),
    ],
  },
  {
    ignores: KUBERNETES,
    kind: /^VirtualService$/,
    marker: /^http$/,
    placements: [below('spec.http[]', /^(timeout|retries)$/), below('retries', /^(attempts|pertrytimeout|retryon)$/)],
  },
  {
    ignores: KUBERNETES,
    kind: /^(HTTP|GRPC)Route$/,
    marker: /^rules$/,
    placements: [below('spec.rules[]', /^(timeouts|retry)$/), below('timeouts', /^(backend)?request$/)],
  },
  {
    ignores: KUBERNETES,
    kind: /^(Pod|Deployment|StatefulSet|DaemonSet)$/,
    marker: /^containers$/,
    placements: [
      below('containers[]', /^((liveness|readiness|startup)probe|lifecycle)$/, 'initContainers[]'),
      below('lifecycle', /^prestop$/),
      below('livenessProbe', /^((initialdelay|period|timeout)seconds|(failure|success)threshold)$/, ...PROBES),
      below('rollingUpdate', /^max(surge|unavailable)$/),
      { keys: /^(replicas|strategy|(minready|progressdeadline)seconds)$/, parent: /^spec$/, place: 'spec' },
      below('the pod’s spec', /^terminationgraceperiodseconds$/, 'spec', 'livenessProbe', ...PROBES),
    ],
  },
  {
    ignores: KUBERNETES,
    kind: /^HorizontalPodAutoscaler$/,
    marker: /^spec$/,
    placements: [
      below('spec', /^(behavior|metrics|(min|max)replicas)$/),
      below('behavior', /^scale(up|down)$/),
      below('scaleDown', /^(stabilizationwindowseconds|policies|selectpolicy)$/, 'scaleUp'),
    ],
  },
]

const ANNOTATION = 'nginx.ingress.kubernetes.io/'
/** Keys whose children are not checked, because those are the user's own names or are written by Kubernetes. */
const FREE_FORM = /^(metadata|status|\w*labels|\w*selector|\w*headers|match|queryparams|volumeattributes|options)$/
const NOTICE_LIMIT: NoticeLimit = {
  max: 5,
  describeOmitted: (count) => `Keys in the wrong place that are not listed: ${count}.`,
}
/** The longest text to check, in characters, because the check parses it a second time to get positions. */
const MAX_LENGTH = 200_000

const normalize = (key: string): string =>
  (key.startsWith('[') && key.endsWith(']') ? '[]' : key).toLowerCase().replace(/[-_]/g, '')

const hasKey = ({ children }: OutlineNode, keys: RegExp): boolean =>
  children.some((child) => keys.test(normalize(child.key)) || hasKey(child, keys))

interface Misplaced {
  readonly node: OutlineNode
  /** The sentence that follows the line number. */
  readonly text: string
  readonly isDropped?: boolean
}

const describePlace = (path: string): string => (path === '' ? 'at the top level' : `under ${path.slice(-120)}`)

/** Lists the outermost misplaced keys below a node. */
function findBelow(parent: OutlineNode, keys: readonly string[], program: Program): readonly Misplaced[] {
  const path = keys.map(normalize).join('.')
  const written = keys.map((key) => (normalize(key) === '[]' ? '[]' : `.${key}`)).join('')
  return parent.children.flatMap((node) => {
    const key = normalize(node.key)
    const broken = program.placements.find(
      ({ child, keys: known, parent: valid, within }) =>
        known.test(key) && !valid.test(path) && within?.test(path) !== false && (!child || hasKey(node, child)),
    )
    if (!broken) return FREE_FORM.test(key) ? [] : findBelow(node, [...keys, node.key], program)
    const where = describePlace(written.replace(/^\./, ''))
    return {
      node,
      text: `${program.ignores} ${node.key} ${where}. It belongs ${describePlace(broken.place)}.`,
      isDropped: program.kind !== undefined,
    }
  })
}

/** Finds the first ingress-nginx annotation among an object's labels, or on an object that is no Ingress. */
function findMisplacedAnnotation(root: OutlineNode, kind: unknown): readonly Misplaced[] {
  const metadata = findChild(root, 'metadata')
  const holders = (metadata?.children ?? []).filter(({ key }) => key !== 'annotations' || kind !== 'Ingress')
  const node = holders.flatMap((holder) => [holder, ...holder.children]).find(({ key }) => key.startsWith(ANNOTATION))
  if (!node || !/^(Ingress|Service|Deployment|Pod)$/.test(String(kind))) return []
  return [
    { node, text: `ingress-nginx ignores ${node.key} here. It belongs under metadata.annotations of an Ingress.` },
  ]
}

function findInDocument(root: OutlineNode): readonly Misplaced[] {
  const items = findChild(root, 'items')?.children.filter(({ key }) => isItem(key))
  if (items) return items.flatMap(findInDocument)
  const kind = findChild(root, 'kind')?.value
  // Helm values can have a `kind` too, and put its keys where their chart wants them.
  const isObject = findChild(root, 'spec') !== undefined
  const programs = PROGRAMS.filter(
    ({ kind: kinds, marker }) =>
      (kinds ? isObject && kinds.test(String(kind)) : kind === undefined) && hasKey(root, marker),
  )
  return [...programs.flatMap((program) => findBelow(root, [], program)), ...findMisplacedAnnotation(root, kind)]
}

const findInText = async (text: string): Promise<readonly Misplaced[]> =>
  (await outlineText(text)).roots.flatMap(findInDocument)

/** Every lab checks the same texts. */
const checkedTexts = new TextCache<Promise<readonly Misplaced[]>>(2 * MAX_LENGTH)

/**
 * Returns a key's offset in the text. The leading parts of a dotted key have none, so they use that of the last part.
 */
const offsetOf = ({ children: [first], keyAt }: OutlineNode): number => keyAt ?? (first ? offsetOf(first) : 0)

/** Deletes keys from a text. Their lines stay, so that the others keep their numbers. */
function removeKeys(source: TracedText, nodes: readonly OutlineNode[]): TracedText {
  const { text } = source
  const parts: TextPart[] = []
  let limit = text.length
  for (const { end, start } of nodes.flatMap((node) => node.removal ?? []).toSorted((a, b) => b.start - a.start)) {
    if (end > limit) continue
    const breaks = lineStart(text, start) === start ? text.slice(start, end).replace(/[^\n]/g, '') : ''
    parts.push(source.slice(end, limit), breaks)
    limit = start
  }
  return TracedText.join([source.slice(0, limit), ...parts.toReversed()])
}

/**
 * Returns a notice, with its line, for each known key in YAML, JSON or properties that is in the wrong place. It also
 * returns the files without the keys that Kubernetes drops, because the readers of its objects search at any depth.
 */
export async function withoutMisplacedKeys(
  files: Project,
): Promise<{ readonly files: Project; readonly notices: readonly string[] }> {
  if (countCharacters(files) > MAX_LENGTH) return { files, notices: [] }
  const notices: string[] = []
  const reduced = new Map<ProjectFile, ProjectFile>()
  for (const given of inReadingOrder(files)) {
    const file = withText(given, cleanPastedText(traceFile(given)).replace(/\r\n?/g, '\n'))
    const found = await checkedTexts.get(file.text, findInText)
    const dropped = found.filter(({ isDropped }) => isDropped).map(({ node }) => node)
    for (const { node, text } of found) notices.push(`${describeLine({ file, start: offsetOf(node) }, files)}: ${text}`)
    if (dropped.length > 0) reduced.set(given, withText(file, removeKeys(traceFile(file), dropped)))
  }
  return {
    files: files.map((file) => reduced.get(file) ?? file),
    notices: capNotices(notices, NOTICE_LIMIT),
  }
}
