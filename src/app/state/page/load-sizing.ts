// Resizes the backend that an import assumed, whenever the user changes the load. The lab's rule for this is loaded on
// demand, with its breaking points.
import type { ParamValue, ParamValues } from '../../../contract/param.ts'

interface LoadSizing {
  readonly lab?: string
  /** Returns backend settings that are large enough for the load in `params`. It changes only `assumed` settings. */
  readonly size?: (params: ParamValues, assumed: readonly string[]) => ParamValues
  /** By setting, every value that resizing has produced. Such a value still counts as assumed, even after an undo. */
  readonly sized: Map<string, Set<ParamValue | undefined>>
}

let sizing: LoadSizing = { sized: new Map() }

export function setLoadSizing(lab: string, size: NonNullable<LoadSizing['size']>): void {
  if (sizing.lab !== lab) sizing = { lab, size, sized: new Map() }
}

export const wasSized = (key: string, value: ParamValue | undefined): boolean =>
  sizing.sized.get(key)?.has(value) === true

/** Returns the `assumed` settings that must change to suit the load in `params`. */
export function followLoad(lab: string, params: ParamValues, assumed: readonly string[]): ParamValues {
  const values = sizing.lab === lab ? sizing.size?.(params, assumed) : undefined
  const sized = Object.entries(values ?? {})
  for (const [key, value] of sized) sizing.sized.set(key, new Set(sizing.sized.get(key)).add(value))
  return Object.fromEntries(sized.filter(([key, value]) => value !== params[key]))
}
