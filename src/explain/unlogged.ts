import type { AnyLab } from '../contract/lab.ts'

/** Whether a part belongs to an unselected alternative, whose messages would read as those of the selected one. */
export const isUnlogged = ({ diagrams, partRegistry }: AnyLab, part: number, params: unknown): boolean =>
  diagrams.some(
    (diagram) => diagram.isUnlogged?.(params as never) && partRegistry.names[part]!.startsWith(`${diagram.key}.`),
  )
