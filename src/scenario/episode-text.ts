import { capitalize } from '../base/units.ts'
import { formatParamValue, markerLabel, qualifiedLabel } from '../contract/display/text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Param } from '../contract/param.ts'
import type { Episode } from './episodes.ts'
import type { Scenario } from './scenario.ts'

/** Returns the short name of an episode's band: "Backend down", or "Connection errors 100%" with a slider's extreme. */
export function nameEpisode(lab: AnyLab, scenario: Pick<Scenario, 'acts' | 'params'>, episode: Episode): string {
  const { control, kind, peak, start, values } = episode
  if (kind === 'button' || !values) {
    const marker = markerLabel(lab, scenario.acts[peak]!, scenario.params)
    // The name of a user's service keeps its case.
    return lab.acts[control]?.scope === undefined ? capitalize(marker) : marker
  }
  const param: Param = lab.params[control]
  const selectsStrategy = Object.values(lab.probes).some(({ selectedBy }) => selectedBy === control)
  if (selectsStrategy || (param.kind === 'switch' && param.markers))
    return capitalize(markerLabel(lab, { at: start, set: { [control]: values.extreme } }, scenario.params))
  return `${qualifiedLabel(param)}${param.kind === 'choice' ? ':' : ''} ${formatParamValue(param, values.extreme)}`
}
