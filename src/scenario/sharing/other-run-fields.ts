import type { ParamValues } from '../../contract/param.ts'
import { isWithoutMechanism, type OtherRun } from '../scenario.ts'

/** The fields in which a link or file states the run to compare with. `readOtherRun` reads them. */
interface OtherRunFields {
  readonly versus?: ParamValues
  readonly without?: true
  readonly tuning?: string
  readonly otherRun?: Exclude<OtherRun, { kind: 'settings' }>
}

export function toOtherRunFields(other: OtherRun | undefined): OtherRunFields {
  if (!other) return {}
  if (other.kind === 'settings') return { versus: other.overrides, ...(other.setting && { tuning: other.setting }) }
  return isWithoutMechanism(other) ? { without: true } : { otherRun: other }
}
