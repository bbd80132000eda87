import { DESIGN, designOf } from './design/design-slot.ts'
import type { AnyLab } from './lab.ts'
import { defaults, isCode, type ParamValues } from './param.ts'
import { isSystem, type SpecDiagnostic } from './system/lab.ts'

/** The name of the parameter that holds the text from which a lab is derived. */
export const SPEC = 'spec'

/** The top-level `positions` block of a system file. It says where nodes are drawn, and has no effect on a run. */
export const POSITIONS_BLOCK = /^positions:.*(?:(?:\r?\n(?:#.*)?)*\r?\n[ \t].*)*(?:\r?\n)?/m

/** Formats a diagnostic: "line 4: Unknown service “db”." */
export const describeDiagnostic = ({ line, message }: SpecDiagnostic): string => `line ${line}: ${message}`

/** Returns a scenario's specification, or an empty string if it has none. */
export const specOf = (params: ParamValues | undefined): string => String(params?.[SPEC] ?? '')

/** Returns the specification that a lab was derived from, or an empty string for other labs. */
export const specOfLab = (lab: AnyLab): string => String(lab.params[SPEC]?.default ?? '')

/** If the settings select a specification, adds its values for all parameters that they omit. */
export const withSpecDefaults = (lab: AnyLab, settings: ParamValues = {}): ParamValues =>
  isSystem(lab) && SPEC in settings ? { ...defaults(labOf(lab, settings).params), ...settings } : settings

/**
 * Returns the parameters of `second` whose defaults differ from those of `first`: `spec` itself, and the settings in
 * it.
 */
export const specDifferences = (first: AnyLab, second: AnyLab): ParamValues =>
  Object.fromEntries(
    Object.entries(defaults(second.params)).filter(([name, value]) => value !== first.params[name]?.default),
  )

/** Returns a value for exactly the parameters that the scenario's lab declares, using its defaults for missing ones. */
export function completeParams(lab: AnyLab, params: ParamValues): ParamValues {
  const declared = defaults(labOf(lab, params).params)
  const known = Object.entries(params).filter(([name]) => !isSystem(lab) || Object.hasOwn(declared, name))
  return { ...declared, ...Object.fromEntries(known) }
}

/** Whether a user's diagram or class is installed in this lab. */
export const runsDesign = (lab: AnyLab): boolean => lab.main === DESIGN || lab.project?.isRunning === true

/** Returns the settings that are fixed while this diagram or class runs. */
export const needsOf = (lab: AnyLab, design: string): ParamValues =>
  (lab.project && isCode(design) ? lab.project : lab.designSlot?.selectedBy(design))?.needs ?? {}

/**
 * Returns the lab that runs these parameters: the one derived from their specification, or the one with their design
 * installed. `lab` may itself be such a variant. Without a valid specification, the result is `lab`.
 */
export function labOf(lab: AnyLab, params: ParamValues): AnyLab {
  const design = designOf(params)
  if (lab.project && isCode(design)) return lab.project.install(design)
  return lab.designSlot?.install(design) ?? lab.project?.install('') ?? specLabOf(lab, params)
}

/**
 * Returns the system that these parameters specify. Any other lab, or one without a valid specification, stays as it
 * is.
 */
export function specLabOf(lab: AnyLab, params: ParamValues): AnyLab {
  const text = params[SPEC]
  if (!isSystem(lab) || typeof text !== 'string' || text === specOfLab(lab)) return lab
  return lab.derive(text).lab ?? lab
}
