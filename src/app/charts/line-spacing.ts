/** The distance in pixels between lines that would otherwise cover each other. */
const LINE_SPACING = 3.5

/** The share of its last displacement that counts towards a line's rank. Lines then swap from about a pixel apart. */
const ORDER_INERTIA = 0.25

type Positions = readonly (number | null)[]

/** Spreads the lines at each sample. They keep their order through noise, because swapping would look like an oscillation. */
export function spreadLines(samples: readonly Positions[], limit: number): readonly Positions[] {
  let bias: readonly number[] = []
  return samples.map((wanted) => {
    const spread = spreadApart(wanted, LINE_SPACING, limit, bias)
    bias = spread.map((at, line) => ((at ?? 0) - (wanted[line] ?? 0)) * ORDER_INERTIA)
    return spread
  })
}

/**
 * Moves positions apart until neighbours are `gap` apart, as little as possible and within 0 to `limit`. Null is a
 * gap in a line, and stays null. Equal positions keep their order, and `bias` counts only towards the order.
 */
export function spreadApart(wanted: Positions, gap: number, limit: number, bias: readonly number[] = []): Positions {
  const sorted = wanted
    .flatMap((at, index) => (at === null ? [] : [{ at, index, order: at + (bias[index] ?? 0) }]))
    .sort((a, b) => a.order - b.order)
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
