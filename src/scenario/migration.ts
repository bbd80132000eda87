/** The version of the format in which links and files are written. */
export const FORMAT_VERSION = 1

/** A scenario from a link or file, before validation. */
export interface RawScenario {
  /** The version of its format. */
  readonly format?: unknown
  readonly lab?: unknown
  readonly semantics?: unknown
  readonly seed?: unknown
  /** Key of the base preset, which the other fields override. */
  readonly preset?: unknown
  readonly params?: unknown
  readonly acts?: unknown
  /** Acts added to those of the preset. */
  readonly plus?: unknown
  readonly position?: unknown
  readonly breakpoints?: unknown
  readonly goals?: unknown
  readonly trial?: unknown
  readonly versus?: unknown
  readonly without?: unknown
  readonly tuning?: unknown
  readonly otherRun?: unknown
}

/** Upgrades a raw scenario from one format version to the next, without validating it. */
export interface Migration {
  readonly from: number
  readonly to: number
  readonly change: (raw: RawScenario) => RawScenario
}

/** Migrations from every earlier format version to the current one. */
export const migrations: readonly Migration[] = []

/** Applies migrations until none matches the scenario's format version. */
export function migrateScenario(raw: RawScenario, steps: readonly Migration[]): RawScenario {
  let current = raw
  for (let taken = 0; taken < steps.length; taken += 1) {
    const step = steps.find(({ from }) => from === current.format)
    if (!step) break
    current = { ...step.change(current), format: step.to }
  }
  return current
}
