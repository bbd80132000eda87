// A cooldown in a flowchart is a question before or after a decision, or a step after it.
import type { Cooldown, FlowCondition } from './conventions.ts'
import type { FlowGraph } from './flow-graph.ts'
import type { OutlineLabel } from './outline.ts'
import { splitActions } from './rule.ts'

export interface CooldownBranch {
  readonly edge: OutlineLabel
  readonly condition: FlowCondition
  /** True if the cooldown's question leads to a step that skips the action. */
  readonly skips: boolean
}

/** Returns a node's decision, made only if `guard` holds, together with the start of the cooldown. */
export const withCooldown = (decision: OutlineLabel, { starts }: Cooldown, guard?: string): OutlineLabel => ({
  ...decision,
  text: `entry${guard ? ` [${guard}]` : ''} / ${[...splitActions(decision.text), starts].join(', ')}`,
})

/**
 * Makes a decision start its path's cooldown: `entry / add 2` becomes `entry / add 2, nextCooldownEnd = now + 3 min`.
 * The first decision wins, so one that comes before “In cooldown?” must test the cooldown too.
 */
export function applyCooldownQuestion(
  decision: OutlineLabel,
  branches: readonly CooldownBranch[],
  graph: FlowGraph,
): OutlineLabel {
  const later = graph.follow(decision.from)
  const after = branches.filter(({ edge }) => later.includes(edge.from))
  const before = branches.find(({ edge }) => graph.behind(edge).includes(decision.from))
  const cooldown = (after[0] ?? before ?? branches[0]!).condition.cooldown!
  const skipping = after.find(({ skips }) => skips)
  return withCooldown(
    decision,
    cooldown,
    after[0] && (skipping ? `not (${skipping.condition.guard})` : cooldown.passes),
  )
}
