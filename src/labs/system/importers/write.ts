import { type Document, isScalar, isSeq, type Node, type YAMLMap, type YAMLSeq } from 'yaml'
import { noticeIf } from '../../../formats/config/config.ts'
import { clusterTiming } from '../mechanisms/termination/settings.ts'
import { edit, find, mapAt, setPair, type Value } from '../spec/edit.ts'
import { serviceSection } from '../spec/fields.ts'
import { MAX_SOURCES } from '../spec/limits.ts'
import type { SystemSpec } from '../spec/types.ts'
import type { ImportedCall, ImportedGraph, ImportedService } from './graph.ts'
import { matchServices } from './match.ts'
import { findReachable, PLACEHOLDER, PLACEHOLDER_RATE, placeholders } from './topology.ts'

/** Marks traffic whose destination is a guess too. A later merge that knows better removes it. */
const ASSUMED_ENTRY = ' placeholder, assumed entry point'
const HEADING = ' Still to supply when this was imported:'

/** A valid system and its text. */
export interface CurrentSystem {
  readonly text: string
  readonly spec: SystemSpec
}

export interface WrittenTopology {
  readonly text: string
  readonly missing: readonly string[]
  readonly notices: readonly string[]
}

type Edge = Pick<ImportedCall, 'from' | 'to'>

const oneLine = (text: string): string => text.replace(/[\s\p{Cc}]+/gu, ' ')

/** Applies a topology to a YAML document, which is empty or holds the current system. */
class TopologyWriter {
  readonly notices: string[] = []
  readonly #document: Document
  readonly #spec: SystemSpec | undefined
  readonly #edges: Edge[]

  constructor(document: Document, spec: SystemSpec | undefined) {
    this.#document = document
    this.#spec = spec
    this.#edges = spec?.services.flatMap(({ name, calls }) => calls.map(({ to }) => ({ from: name, to }))) ?? []
  }

  #node(value: Value, comment: string | null = null): Node {
    return Object.assign(this.#document.createNode(value, { flow: true }), { comment })
  }

  #blockAt(...path: readonly string[]): YAMLMap {
    return Object.assign(mapAt(this.#document, ['services', ...path]), { flow: false })
  }

  /** Names services as the graph does: by label, if they have one. */
  titles(names: readonly string[]): string {
    return names.map((name) => String(this.#document.getIn(['services', name, 'label']) ?? name)).join(', ')
  }

  writeService(name: string, { label, settings, placeholders: keys }: ImportedService): void {
    const existing = this.#spec?.services.find((service) => service.name === name)
    const map = this.#blockAt(name)
    const put = (key: string, value: Value, comment?: string) =>
      setPair(this.#document, map, key, this.#node(value, comment))
    const replaced = Object.keys(settings).filter((key) => {
      const old = map.get(key, true) as Node | undefined
      return old && old.comment !== PLACEHOLDER && JSON.stringify(old) !== JSON.stringify(settings[key])
    })
    if (label !== undefined && !map.has('label')) put('label', label)
    if (replaced.length > 0) this.notices.push(`Replaced in ${this.titles([name])}: ${replaced.join(', ')}.`)
    for (const key of keys) {
      // An existing service gets only what an imported CPU limit or autoscaler depends on.
      const isNeeded = !existing || key === 'cores' || (key === 'cpuTime' && existing.serviceTime >= 1)
      if (isNeeded && !map.has(key)) put(key, placeholders[key], PLACEHOLDER)
    }
    for (const [key, value] of Object.entries(existing ? settings : { ...clusterTiming, ...settings })) put(key, value)
  }

  /** Calls nearer to the traffic are added first, so that a cycle loses the call that leads back. */
  writeCalls(calls: readonly ImportedCall[], entryPoints: readonly string[]): void {
    const roots = calls.map(({ from }) => from).filter((name) => !calls.some(({ to }) => to === name))
    const starts = [...entryPoints, ...(this.#spec?.traffic.map(({ to }) => to) ?? [])]
    const order = findReachable(calls, starts.length > 0 ? starts : roots)
    const rank = ({ from }: Edge): number => (order.includes(from) ? order.indexOf(from) : order.length)
    const declaring = new Set(this.#edges.map(({ from }) => from))
    const assumed: string[] = []
    for (const { comment, from, isAssumed, origin, settings, to } of calls.toSorted((a, b) => rank(a) - rank(b))) {
      const [caller, callee] = [from, to].map((name) => this.titles([name]))
      if (this.#edges.some((edge) => edge.from === from && edge.to === to))
        for (const [key, value] of Object.entries(settings))
          setPair(this.#document, mapAt(this.#document, ['services', from, 'calls', to]), key, this.#node(value))
      else if (findReachable(this.#edges, [to]).includes(from))
        this.notices.push(`${origin}: ${caller} → ${callee} was left out, because calls cannot form a cycle.`)
      else if (isAssumed && declaring.has(from))
        this.notices.push(
          `${origin} suggests a call to ${callee}. It was not added, because ${caller} declares its calls.`,
        )
      else {
        setPair(
          this.#document,
          this.#blockAt(from, 'calls'),
          to,
          this.#node(settings, comment && ` ${oneLine(comment)}`),
        )
        this.#edges.push({ from, to })
        if (isAssumed) assumed.push(`${caller} → ${callee}`)
      }
    }
    if (assumed.length > 0)
      this.notices.push(`Calls assumed from environment variables, once per request: ${assumed.join(', ')}.`)
  }

  /** Returns the services whose traffic has the placeholder rate. */
  writeTraffic(names: readonly string[], entryPoints: readonly string[]): readonly string[] {
    const old = find(this.#document.contents, ['traffic'])
    const list = (isSeq(old) ? old : this.#document.createNode(old ? [old] : [])) as YAMLSeq<YAMLMap>
    const isCalled = (name: string): boolean => this.#edges.some(({ to }) => to === name)
    const isPlaceholder = (node: YAMLMap): boolean =>
      node.get('rate') === PLACEHOLDER_RATE && !!node.comment?.startsWith(PLACEHOLDER)
    const sources = (this.#spec?.traffic ?? []).flatMap(({ to }, index) => {
      const node = list.items[index]!
      const isOutdated = !entryPoints.includes(to) && (entryPoints.length > 0 || isCalled(to))
      if (!(isOutdated && isPlaceholder(node) && node.comment === ASSUMED_ENTRY)) return { to, node }
      this.notices.push(`Removed the traffic that an earlier import assumed for ${this.titles([to])}.`)
      return []
    })
    const reached = (): readonly string[] =>
      findReachable(
        this.#edges,
        sources.map(({ to }) => to),
      )
    const isAssumed = entryPoints.length === 0 && sources.length === 0
    const served = reached()
    const wanted = new Set(isAssumed ? names.filter((name) => !isCalled(name)) : entryPoints)
    const added = [...wanted].filter((name) => !served.includes(name)).slice(0, MAX_SOURCES - sources.length)
    for (const to of added)
      sources.push({
        to,
        node: this.#node({ to, rate: PLACEHOLDER_RATE }, isAssumed ? ASSUMED_ENTRY : PLACEHOLDER) as YAMLMap,
      })
    list.items = sources.map(({ node }) => node)
    if (isSeq(old) || added.length > 0)
      setPair(this.#document, mapAt(this.#document, []), 'traffic', Object.assign(list, { flow: false }))
    const skipped = [...wanted].filter((name) => !sources.some(({ to }) => to === name))
    const idle = names.filter((name) => !reached().includes(name))
    this.notices.push(
      ...noticeIf(
        isAssumed,
        `No clients were found, so traffic goes to services without a caller: ${this.titles(added)}.`,
      ),
      ...noticeIf(
        skipped[0],
        `No traffic was added to ${this.titles(skipped)}: it is already called, or there are ${MAX_SOURCES} sources.`,
      ),
      ...noticeIf(idle[0], `No requests reach ${this.titles(idle)}. Add a call or traffic.`),
    )
    return sources.filter(({ node }) => isPlaceholder(node)).map(({ to }) => to)
  }

  /** Lists the settings that still have their placeholder, including those of earlier imports. */
  listPlaceholders(names: readonly string[]): readonly string[] {
    const keysByServices = new Map<string, string[]>()
    for (const [key, value] of Object.entries(placeholders)) {
      const holders = names.filter((name) => {
        const node = find(this.#document.contents, ['services', name, key])
        return isScalar(node) && node.comment === PLACEHOLDER && node.value === value
      })
      const where = holders.length === names.length && names.length > 1 ? 'every service' : this.titles(holders)
      if (where)
        keysByServices.set(where, [
          ...(keysByServices.get(where) ?? []),
          `${serviceSection.fields[key]!.label.toLowerCase().replace('cpu', 'CPU')} (${value})`,
        ])
    }
    return [...keysByServices].map(([where, keys]) => `Placeholders in ${where}: ${keys.join(', ')}.`)
  }
}

/** Writes a topology as a new system, or merges it into the current one. Comments mark what the user must supply. */
export function writeTopology(topology: ImportedGraph, current?: CurrentSystem): WrittenTopology {
  const existing = current?.spec.services ?? []
  const matches = matchServices(topology.services, existing)
  const rename = (name: string): string => matches.get(name) ?? name
  const names = [...new Set([...existing.map(({ name }) => name), ...matches.values()])]
  const entryPoints = topology.entryPoints.map(rename)
  const calls = topology.calls.map((call) => ({ ...call, from: rename(call.from), to: rename(call.to) }))
  const notices = topology.services.flatMap(({ name, label = name }) => {
    const match = existing.find((service) => service.name === rename(name))
    return noticeIf(rename(name) !== name, `Matched ${label} to the service ${match?.label ?? rename(name)}.`)
  })
  const missing: string[] = []
  const text = edit(current?.text ?? 'title: System\ntraffic: []', (document) => {
    if (!current) document.set('title', topology.title)
    const writer = new TopologyWriter(document, current?.spec)
    for (const service of topology.services) writer.writeService(rename(service.name), service)
    writer.writeCalls(calls, entryPoints)
    const targets = writer.writeTraffic(names, entryPoints)
    const hasOwnCalls = existing.some((service) => service.calls.length > 0)
    notices.push(...writer.notices)
    missing.push(
      ...noticeIf(targets[0], `Traffic to ${writer.titles(targets)}: ${PLACEHOLDER_RATE} requests/s is a placeholder.`),
      ...writer.listPlaceholders(names),
      ...(hasOwnCalls ? [] : topology.missing),
      ...noticeIf(calls[0], 'Timeouts and retries: new calls have none, and every request makes all of them in order.'),
    )
    const kept = document.commentBefore?.replace(new RegExp(`\n?${HEADING}(?:\n - .*)*`), '')
    const list = missing.length > 0 ? [HEADING, ...missing.map((item) => ` - ${oneLine(item)}`)] : []
    document.commentBefore = [kept, ...list].filter(Boolean).join('\n')
  })
  return { text, missing, notices }
}
