import { clamp } from '../geometry.ts'

/** Something to place on a line: where its centre should be, and how much of the line it needs. */
export interface Wish {
  readonly at: number
  readonly size: number
}

/**
 * Returns the centres closest to the wishes that keep their order, do not overlap and lie between `min` and `max`.
 * This is isotonic regression, solved by pooling adjacent violators.
 */
export function spread(wishes: readonly Wish[], min: number, max: number): readonly number[] {
  let total = 0
  const offsets = wishes.map(({ size }) => {
    total += size
    return total - size / 2
  })
  const pools: { start: number; count: number }[] = []
  for (const [index, { at }] of wishes.entries()) {
    let pool = { start: at - offsets[index]!, count: 1 }
    while (pools.length > 0 && pools.at(-1)!.start > pool.start) {
      const previous = pools.pop()!
      const count = previous.count + pool.count
      pool = { start: (previous.start * previous.count + pool.start * pool.count) / count, count }
    }
    pools.push(pool)
  }
  return pools
    .flatMap(({ start, count }) => Array.from({ length: count }, () => clamp(start, min, max - total)))
    .map((start, index) => start + offsets[index]!)
}
