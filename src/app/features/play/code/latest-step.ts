import type { Millis } from '../../../../base/units.ts'
import { CODE } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Anchor, Solution, SolutionDecision } from '../../../../contract/solution.ts'
import type { Frame } from '../../../../worker/protocol.ts'
import { getPartLabels, listSources } from '../inspect/part-labels.ts'

/** An event that ran some of a solution's code. */
export interface CodeStep {
  readonly event: number
  readonly time: Millis
  /** The transition or decision, such as "Closed → Open". */
  readonly title: string
  readonly anchors: readonly Anchor[]
  /** The anchor to scroll to. */
  readonly focus: Anchor
}

/**
 * Finds the latest event that ran the solution's code. A logged transition after the event `notableAfter` takes
 * precedence, so that routine requests do not hide a state change during playback.
 */
export function findLatestStep(
  lab: AnyLab,
  solution: Solution,
  frame: Frame,
  notableAfter = Infinity,
): CodeStep | undefined {
  const anchors = solution.anchors(frame.params)
  if (solution.decision) {
    const decisions = frame.view?.key === CODE ? (frame.view.data as Record<string, SolutionDecision | undefined>) : {}
    const decision = decisions[solution.key]
    const own = decision && anchors[decision.step]
    return own && { ...decision, anchors: own, focus: own[0]! }
  }
  const { names, texts } = lab.partRegistry
  const eventOf = (part: number): number => frame.lastEvent[part]!
  const occurred = [...names.keys()].filter((part) => frame.counts[part]! > 0 && anchors[names[part]!])
  const notable = occurred.filter((part) => !texts[part]!.quiet && eventOf(part) > notableAfter)
  const event = Math.max(...(notable.length > 0 ? notable : occurred).map(eventOf))
  const parts = occurred.filter((part) => eventOf(part) === event)
  const main = parts.findLast((part) => !texts[part]!.quiet) ?? parts.at(-1)
  if (main === undefined) return undefined
  return {
    event,
    time: frame.lastTime[main]!,
    title: describePath(lab, main, parts),
    anchors: parts.flatMap((part) => anchors[names[part]!]!),
    focus: anchors[names[main]!]![0]!,
  }
}

/** Names a transition and those that continued from it in the same event: "Acquired → Released → Available". */
function describePath(lab: AnyLab, first: number, parts: readonly number[]): string {
  const { names } = lab.partRegistry
  // A path needs one state per step, so a transition with several sources is named by its first.
  const labelsOf = (part: number) => getPartLabels(lab, names[part]!, { source: listSources(lab, names[part]!)[0] })!
  const { diagram, from, to } = labelsOf(first)
  const remaining = parts.filter((part) => part !== first).map(labelsOf)
  const path = [from.label, to.label]
  for (;;) {
    const next = remaining.findIndex((labels) => labels.diagram === diagram && labels.from.label === path.at(-1))
    if (next < 0) return path.join(' → ')
    path.push(remaining.splice(next, 1)[0]!.to.label)
  }
}
