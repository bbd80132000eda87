/** The distance in pixels between lines that would otherwise cover each other. */
export const LINE_SPACING = 3.5

/**
 * Moves positions apart until neighbours are `gap` apart, as little as possible and within 0 to `limit`. Null is a
 * gap in a line, and stays null. Equal positions keep their order.
 */
export function spreadApart(
  wanted: readonly (number | null)[],
  gap: number,
  limit: number,
): readonly (number | null)[] {
  const sorted = wanted.flatMap((at, index) => (at === null ? [] : [{ at, index }])).sort((a, b) => a.at - b.at)
  const clusters: { sum: number; count: number }[] = []
  const startOf = ({ sum, count }: (typeof clusters)[number]): number =>
    Math.max(0, Math.min(sum / count - (gap * (count - 1)) / 2, limit - gap * (count - 1)))
  for (const { at } of sorted) {
    let cluster = { sum: at, count: 1 }
    for (
      let last = clusters.at(-1);
      last && startOf(last) + gap * last.count > startOf(cluster);
      last = clusters.at(-1)
    ) {
      cluster = { sum: last.sum + cluster.sum, count: last.count + cluster.count }
      clusters.pop()
    }
    clusters.push(cluster)
  }
  const places = clusters.flatMap((cluster) =>
    Array.from({ length: cluster.count }, (_, i) => startOf(cluster) + gap * i),
  )
  const spread = [...wanted]
  sorted.forEach(({ index }, rank) => {
    spread[index] = places[rank] ?? null
  })
  return spread
}
