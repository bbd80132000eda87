import { completeParams, labOf } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { asSystem } from '../contract/system/lab.ts'
import { type Scenario, withSettings } from './scenario.ts'
import { pick } from './setting-changes.ts'
import { isSameValue } from './spec-positions.ts'

export const listPlanned = (lab: AnyLab, { params }: Scenario): readonly PlannedAct[] =>
  asSystem(labOf(lab, params))?.plannedActs ?? []

/** Gives a run these settings from the start. The changes that its file schedules are faults, and stay. */
export const withSystemSettings = (lab: AnyLab, scenario: Scenario, settings: ParamValues): Scenario =>
  withSettings(scenario, settings, listPlanned(lab, scenario))

/** Returns all parameters of the other system. */
export const toOtherSystem = (lab: AnyLab, { params }: Scenario, overrides: ParamValues): ParamValues =>
  completeParams(lab, { ...params, ...overrides })

/** Returns what another system has in place of the run's parameters. Moved nodes are no difference. */
export const toOverrides = ({ params }: Scenario, other: ParamValues): ParamValues =>
  pick(other, (name) => !isSameValue(name, params[name], other[name]))

/** Whether a system has the service or setting to which an act refers. */
export const supportsAct = ({ acts, params }: AnyLab, act: PlannedAct): boolean =>
  (act.do === undefined || Object.hasOwn(acts, act.do)) &&
  Object.keys(act.set ?? {}).every((name) => Object.hasOwn(params, name))
