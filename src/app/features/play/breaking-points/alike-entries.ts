import type { ListedResult } from '../../../../scenario/breaking-points/list.ts'
import { describeBreakingPoint } from '../../../../scenario/breaking-points/text.ts'

/** A result, with the names of the other entries for which it reads the same. */
interface AlikeResults {
  readonly first: ListedResult
  readonly others: readonly string[]
}

/** Groups the results that differ only in their entry, as those of workloads from one template do. Keeps the order. */
export function groupAlike(listed: readonly ListedResult[]): readonly AlikeResults[] {
  const groups = Map.groupBy(listed, ({ assumed, lab, result }) => {
    const { dependsOn, title, verdict } = describeBreakingPoint(lab, result, assumed)
    return JSON.stringify([lab.id, result.isProblem, title, verdict, dependsOn])
  })
  return [...groups.values()].map(([first, ...others]) => ({
    first: first!,
    others: others.flatMap(({ entry }) => entry ?? []),
  }))
}
