import type { Frame } from './protocol.ts'

/** A frame between threads. It leaves out settings that the frame before it had, of which a system has thousands. */
export interface SentFrame extends Omit<Frame, 'params' | 'scenario'> {
  readonly params: Frame['params'] | undefined
  readonly scenario: Omit<Frame['scenario'], 'params'> & { readonly params: Frame['params'] | undefined }
}

export const omitUnchangedSettings = ({ params, scenario, ...rest }: Frame, before: Frame | undefined): SentFrame => ({
  ...rest,
  params: params === before?.params ? undefined : params,
  scenario: { ...scenario, params: scenario.params === before?.scenario.params ? undefined : scenario.params },
})

/**
 * Completes a frame with the previous one's parameter and scenario objects if they are unchanged, so that memoised
 * consumers skip updates.
 */
export function reuseUnchangedFrameFields(frame: SentFrame, before: Frame | undefined): Frame {
  if (!before) return frame as Frame
  const scenario = { ...frame.scenario, params: reuse(frame.scenario.params, before.scenario.params) }
  const rest = (whole: Frame['scenario']): string => JSON.stringify({ ...whole, params: 0 })
  const unchanged = scenario.params === before.scenario.params && rest(scenario) === rest(before.scenario)
  return { ...frame, params: reuse(frame.params, before.params), scenario: unchanged ? before.scenario : scenario }
}

const reuse = (params: Frame['params'] | undefined, before: Frame['params']): Frame['params'] =>
  params && !isShallowEqual(params, before) ? params : before

function isShallowEqual(item: Frame['params'], other: Frame['params']): boolean {
  const names = Object.keys(item)
  return names.length === Object.keys(other).length && names.every((name) => item[name] === other[name])
}
