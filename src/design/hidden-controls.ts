import type { Params } from '../contract/param.ts'

/** Hides the controls of settings that have no effect while a user's diagram or class runs. */
export const withoutControls = (params: Params, names: readonly string[]): Params => ({
  ...params,
  ...Object.fromEntries(names.map((name) => [name, { ...params[name]!, shownWhen: () => false }])),
})
