import { formatDuration, formatQuantity } from '../../../base/units.ts'
import { canGrade, challengeParams } from '../../../contract/challenge-params.ts'
import { describeBounds } from '../../../contract/condition.ts'
import { labOf, SPEC } from '../../../contract/derive.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { Challenge } from '../../../contract/lesson.ts'
import type { ParamValues } from '../../../contract/param.ts'
import { listStructureChanges } from '../../../contract/structure-changes.ts'
import { formatParamValue, qualifiedLabel } from '../../../contract/text.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { useSession } from '../../state/session.ts'
import { formatResult, type SeedResult } from '../sweep/TrialResults.tsx'
import { averageResults } from './averages.ts'

interface DetailsProps {
  readonly lab: AnyLab
  readonly challenge: Challenge<Record<string, never>>
}

/** Points to the challenge's own system while one that it cannot grade is running. */
export function SystemNote({ challenge }: Pick<DetailsProps, 'challenge'>) {
  const running = useSession((state) => state.lab)
  if (!running || canGrade(running, challenge)) return null
  return (
    <p className="note">
      This challenge has its own system. Choose “Watch seed” to open it, then change its settings or add mechanisms.
      Keep its services, calls and fixed settings.
    </p>
  )
}

/** Lists the goals. After a check, each has its value in the run on screen. */
export function Goals({ lab, challenge, shown }: DetailsProps & { readonly shown: SeedResult | undefined }) {
  return (
    <ul className="goals">
      {challenge.goals.map((goal, index) => {
        const measurement = shown?.goals[index]
        return (
          <li key={goal.probe}>
            {lab.probes[goal.probe]?.label ?? goal.probe}: <b>{describeBounds(lab, { ...goal, for: 0 })}</b>{' '}
            {goal.for ? `from ${formatDuration(challenge.until - goal.for)} to` : 'after'}{' '}
            {formatDuration(challenge.until)}{' '}
            {shown && measurement && (
              <span className="goal-result">
                <ToneShape tone={measurement.passed ? 'fine' : 'failed'} /> {measurement.passed ? 'Met' : 'Missed'} with
                seed {shown.seed}: <b>{formatResult(lab, goal, measurement)}</b>
              </span>
            )}
          </li>
        )
      })}
    </ul>
  )
}

/** Lists settings as "Gain 16%; Integral time 80". */
const describeSettings = (lab: AnyLab, values: ParamValues, names: readonly string[]): string =>
  names
    .flatMap((name) => {
      const param = lab.params[name]
      const value = values[name]
      const isShown = param !== undefined && value !== undefined && (param.shownWhen?.(values) ?? true)
      return isShown ? [`${qualifiedLabel(param)}: ${formatParamValue(param, value)}`] : []
    })
    .join('; ')

/** Lists the settings that the challenge overrides, since their controls stay editable but do not affect the check. */
export function FixedSettings({ lab, challenge }: DetailsProps) {
  const fixed = Object.entries(challenge.fixed as ParamValues).filter(([name]) => name in lab.params && name !== SPEC)
  if (fixed.length === 0) return null
  return (
    <details className="hint-details">
      <summary>Fixed settings</summary>
      <p className="note">The check uses these values instead of yours.</p>
      <ul className="goals">
        {fixed.map(([name, value]) => (
          <li key={name}>
            {qualifiedLabel(lab.params[name])}: <b>{formatParamValue(lab.params[name], value)}</b>
          </li>
        ))}
      </ul>
    </details>
  )
}

/** Lists how a checked system differs from the challenge's own, which has too many settings to list them all. */
function describeSystemChanges(lab: AnyLab, values: ParamValues): string {
  const changed = Object.keys(values).filter(
    (name) => name !== SPEC && Object.hasOwn(lab.params, name) && values[name] !== lab.params[name].default,
  )
  const changes = [...listStructureChanges(lab, labOf(lab, values)), describeSettings(lab, values, changed)]
  const text = changes.filter((change) => change !== '').join('; ')
  return text === '' ? 'Checked the challenge’s system without changes.' : `Checked your changes: ${text}.`
}

/** States which values the results belong to. */
export function CheckedSettings({ lab, challenge, settings }: DetailsProps & { readonly settings: ParamValues }) {
  if (lab.derive) return <p className="note">{describeSystemChanges(lab, challengeParams(lab, challenge, settings))}</p>
  const text = describeSettings(
    lab,
    { ...settings, ...(challenge.fixed as ParamValues) },
    Object.keys(challenge.solution),
  )
  return text === '' ? null : <p className="note">Checked with {text}.</p>
}

/** Shows the mean of each ungraded measurement, which tells the user in which direction to tune. */
export function Readings({ lab, challenge, results }: DetailsProps & { readonly results: readonly SeedResult[] }) {
  if (challenge.readings === undefined) return null
  const averages = averageResults(challenge, results)
  return (
    <ul className="goals">
      {challenge.readings.map(({ probe, note }) => (
        <li key={probe}>
          {lab.probes[probe]?.label}:{' '}
          <b>{formatQuantity(averages[probe] ?? Number.NaN, lab.probes[probe]?.unit ?? '')}</b> on average. {note}
        </li>
      ))}
    </ul>
  )
}
