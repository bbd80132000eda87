import { formatParamValue } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { applyDependentBounds, getParam } from '../../../../contract/param.ts'
import type { ValueSource } from '../../../../scenario/config/value-sources.ts'
import type { ImportPlan } from './start-run.ts'

const headings: Readonly<Record<ValueSource, string>> = {
  unread: 'Not read, so you will be asked',
  file: 'From the file',
  default: 'The program’s defaults',
  user: 'Entered by you',
  assumed: 'Assumed',
}

/**
 * Lists an import's settings that apply, grouped by where each value came from. Assumed values appear only if worth
 * checking.
 */
export function SettingsBySource({ lab, plan }: { readonly lab: AnyLab; readonly plan: ImportPlan }) {
  const values = applyDependentBounds(lab.params, plan.scenario.params)
  const isListed = (key: string): boolean =>
    plan.sources[key] !== 'assumed' ||
    key in plan.assumed ||
    Object.values(plan.files).some(({ settings }) => key in settings)
  const applies = (key: string): boolean =>
    plan.sources[key] === 'unread' || getParam(lab, key).shownWhen?.(values) !== false
  return Object.entries(headings).map(([source, heading]) => {
    const keys = Object.keys(plan.sources).filter(
      (key) => plan.sources[key] === source && isListed(key) && applies(key),
    )
    if (keys.length === 0) return null
    return (
      <section key={source}>
        <h3>{heading}</h3>
        <dl>
          {keys.map((key) => (
            <div key={key}>
              <dt>{getParam(lab, key).label}</dt>
              <dd>{formatParamValue(getParam(lab, key), values[key]!)}</dd>
            </div>
          ))}
        </dl>
      </section>
    )
  })
}
