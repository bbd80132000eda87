import { sum } from '../../../base/math.ts'
import type { Highlight } from '../../../contract/lab.ts'
import type { Flow } from '../../../machine/flow.ts'
import type { Tone } from '../../../machine/part.ts'
import type { EdgeTraffic } from '../../../worker/protocol.ts'
import { sortByPath } from '../topology.ts'
import { type Link, toFlowGraph } from './flow-graph.ts'
import {
  type Arrow,
  type ArrowMark,
  type DecideEmphasis,
  isFailure,
  listGreatest,
  markTroubled,
  type NodeMark,
  WIDTH,
} from './marks.ts'

/** With at most this many passes in the window, shares say little, and the latest path is lit instead. */
const LITTLE_TRAFFIC = 3
/** A control loop's latest decision replaces the earlier ones, so it is lit for as long as it can be followed. */
const FEW_DECISIONS = 9
/** A link that has missed this many passes at its recent rate has stopped. Chance explains under 1% of such gaps. */
const MISSED_PASSES = 5

/** A link that has been taken. */
type Taken = Link & EdgeTraffic

const countAll = (links: readonly Taken[]): number => sum(links.map(({ count }) => count))
const isOngoing = ({ silence }: Taken): boolean => silence < 1 / 3
const hasStopped = (link: Taken): boolean => !isOngoing(link) || link.silence * link.count >= MISSED_PASSES
const listNewest = (links: readonly Taken[]): readonly Taken[] => listGreatest(links, ({ event }) => event)

/** Follows the latest event's links back to a start, because a request's path can span several events. */
function findLatestPath(flow: Flow, taken: readonly Taken[]): readonly string[] {
  const path = [...listNewest(taken)]
  for (const { from } of path) {
    if (flow.nodes[from]!.shape === 'start' || path.some(({ to }) => to === from)) continue
    path.push(...listNewest(taken.filter(({ to }) => to === from)))
  }
  return sortByPath(
    flow,
    path.map(({ key }) => key),
  )
}

/** What goes on from one outcome to another counts only for the second. */
function divideTraffic(flow: Flow, outcomes: readonly string[], recent: readonly Taken[]): Map<string, number> {
  const counts = outcomes.map((node) => {
    const leaving = recent.filter(({ from }) => from === node)
    const reaching = flow.nodes[node]!.shape === 'start' ? leaving : recent.filter(({ to }) => to === node)
    return Math.max(0, countAll(reaching) - countAll(leaving.filter(({ to }) => outcomes.includes(to))))
  })
  const total = sum(counts)
  return new Map(outcomes.flatMap((node, index) => (counts[index] ? [[node, counts[index] / total]] : [])))
}

/** A node without a tone of its own takes that of a failure that reaches it. */
const borrowTone = (flow: Flow, node: string, used: readonly Link[]): Tone | undefined =>
  flow.nodes[node]!.tone ? undefined : used.find(({ to, tone }) => to === node && isFailure(tone))?.tone

/** The greatest failure prevails if failures are half of the traffic together, or if nothing else still happens. */
function findPrevailing(flow: Flow, shares: ReadonlyMap<string, number>, recent: readonly Taken[]): string | undefined {
  const fails = (node: string): boolean => isFailure(flow.nodes[node]!.tone ?? borrowTone(flow, node, recent))
  const failures = [...shares].filter(([node]) => fails(node))
  const ongoing = [...shares.keys()].filter((node) =>
    recent.some((link) => isOngoing(link) && (link.to === node || link.from === node)),
  )
  const isFailing = sum(failures.map(([, share]) => share)) >= 0.5 || (ongoing.length > 0 && ongoing.every(fails))
  return listGreatest(isFailing ? failures : [...shares], ([, share]) => share)[0]?.[0]
}

/** The links of a resolved failure that has stopped. There are none while anything else fails. */
function listEnded(recent: readonly Taken[], { resolved }: Highlight): readonly Taken[] {
  const ended = recent.filter((link) => hasStopped(link) && resolved?.includes(link.key))
  return recent.some((link) => isFailure(link.tone) && !ended.includes(link)) ? [] : ended
}

/** A failing input colours its arrow, and those that pass step back. No arrow into trouble is green. */
function markLink(
  flow: Flow,
  { from, isData, key, to, tone }: Link,
  width: number,
  { inputs, troubled }: Highlight,
): ArrowMark {
  const input = flow.nodes[from]!.shape === 'start' ? inputs?.[from] : undefined
  return {
    key,
    width: isData ? WIDTH.trace : input === 'fine' ? Math.min(width, WIDTH.routine) : width,
    tone: input ?? (tone === 'fine' ? troubled?.[to] : undefined) ?? tone,
  }
}

function markNodes(
  flow: Flow,
  outcomes: readonly string[],
  used: readonly Link[],
  prevailing: string | undefined,
  { current, inputs = {} }: Highlight,
): Map<string, NodeMark> {
  const nodes = new Map<string, NodeMark>()
  const reached = new Set(used.flatMap(({ from, to }) => [from, to]))
  const isNamed = current.some((node) => outcomes.includes(node))
  for (const node of reached) {
    const { shape, tone: own } = flow.nodes[node]!
    const isOutcome = outcomes.length > 1 && outcomes.includes(node)
    if (!isOutcome && !(shape === 'end' && isFailure(own))) continue
    const tone = borrowTone(flow, node, used)
    nodes.set(node, { fill: node === prevailing && !isNamed ? 'solid' : 'tint', ...(tone && { tone }) })
  }
  for (const node of current) nodes.set(node, { fill: 'solid' })
  for (const [node, tone] of Object.entries(inputs)) {
    const isRead = used.some(({ from }) => from === node)
    if (isRead || tone !== 'fine') nodes.set(node, { fill: isRead && tone !== 'fine' ? 'solid' : 'tint', tone })
  }
  return nodes
}

/** A flowchart shows where the traffic goes. */
export function createTrafficEmphasis(flow: Flow, offset: number, drawn: readonly Arrow[]): DecideEmphasis {
  const { links, outcomes } = toFlowGraph(flow, offset, drawn)
  const toLinks = (keys: readonly string[]): readonly Link[] =>
    keys.flatMap((key) => links.filter((link) => link.key === key))

  return ({ traffic = {} }, highlight, path) => {
    const taken = path
      ? []
      : links.filter(({ part }) => traffic[part]).map((link): Taken => ({ ...link, ...traffic[link.part]! }))
    const recent = taken.filter(({ count }) => count > 0).sort((a, b) => a.count - b.count)
    const loads = new Map<Arrow, number>()
    for (const { arrow, count, isData } of recent) if (!isData) loads.set(arrow, (loads.get(arrow) ?? 0) + count)
    const busiest = Math.max(0, ...loads.values())
    const isBusy = busiest > (flow.isControlLoop ? FEW_DECISIONS : LITTLE_TRAFFIC)
    const latest = isBusy
      ? []
      : toLinks(
          path?.map(({ key }) => key) ??
            findLatestPath(
              flow,
              taken.filter(({ isData }) => !isData),
            ),
        )
    const highlighted = path || busiest > 0 ? latest : []
    const ended = listEnded(recent, highlight)
    // Beside the latest path, only an earlier failure keeps its colour.
    const coloured = recent.filter((link) => (isBusy || isFailure(link.tone)) && !ended.includes(link))

    const arrows = new Map<Arrow, ArrowMark>()
    for (const { arrow, key } of latest) arrows.set(arrow, { key, width: WIDTH.trace, tone: 'plain' })
    for (const node of highlight.current)
      for (const link of listNewest(taken.filter(({ to }) => to === node)))
        arrows.set(link.arrow, markLink(flow, link, WIDTH.trace, highlight))
    for (const link of recent) {
      const share = isBusy ? (loads.get(link.arrow) ?? 0) / busiest : 0
      // Half pixels keep small changes in the traffic from repainting the drawing.
      const width = WIDTH.routine + Math.round(2 * share * (WIDTH.full - WIDTH.routine)) / 2
      const tone = ended.includes(link) ? 'idle' : coloured.includes(link) ? link.tone : 'plain'
      arrows.set(link.arrow, markLink(flow, { ...link, tone }, width, highlight))
    }
    for (const link of highlighted) arrows.set(link.arrow, markLink(flow, link, WIDTH.fired, highlight))

    const shares = divideTraffic(flow, isBusy ? outcomes : [], coloured)
    const prevailing = isBusy
      ? findPrevailing(flow, shares, coloured)
      : highlighted.findLast(({ to }) => outcomes.includes(to))?.to
    const nodes = markNodes(flow, outcomes, [...coloured, ...highlighted], prevailing, highlight)
    return {
      arrows,
      latest: latest.map(({ arrow }) => arrow),
      next: [],
      nodes: new Map([...nodes, ...markTroubled(highlight)]),
      // Shares of the whole window would report an ended failure as present.
      shares: outcomes.length > 1 && ended.length === 0 ? shares : new Map(),
    }
  }
}
