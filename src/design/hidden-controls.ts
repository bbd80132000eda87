import type { AnyLab } from '../contract/lab.ts'
import type { Params } from '../contract/param.ts'

/** Lists the mechanism's settings, except for those that still have an effect. */
export const listMechanismSettings = <P extends Params>(
  params: P,
  except: readonly (keyof P)[],
): (keyof P & string)[] =>
  Object.keys(params).filter((name) => params[name]!.group === 'mechanism' && !except.includes(name))

/** Hides the controls of settings that have no effect while a user's diagram or class runs. */
export const withoutControls = (params: Params, names: readonly string[]): Params => ({
  ...params,
  ...Object.fromEntries(names.map((name) => [name, { ...params[name]!, shownWhen: () => false }])),
})

type LabDiagram = AnyLab['diagrams'][number]

/** Hides a diagram's guards, which measure rules that a user's diagram or class may have replaced. */
export const withoutGuards = (diagram: LabDiagram): LabDiagram => ({
  ...diagram,
  highlight: (world, params, now) => ({ ...diagram.highlight(world, params, now), guards: {} }),
})
