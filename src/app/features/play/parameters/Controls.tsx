import { qualifiedLabel } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { type Param, type ParamValue, type ParamValues, withDependentBounds } from '../../../../contract/param.ts'
import { STACKED_LAYOUT_QUERY } from '../../../state/page/panels.ts'
import { setSecondRunParam, useEditedRun } from '../../../state/run/compare.ts'
import { dragParam } from '../../../state/run/drag.ts'
import { setParams } from '../../../state/run/run.ts'
import { useMarkedControl } from '../../../state/session/experiment.ts'
import { getTuning, useSession } from '../../../state/session/session.ts'
import { ChoiceControl } from '../../../ui/controls/ChoiceControl.tsx'
import { ImpliedParamsChoice } from '../../../ui/controls/ImpliedParamsChoice.tsx'
import { NumberControl } from '../../../ui/controls/NumberControl.tsx'
import { SwitchControl } from '../../../ui/controls/SwitchControl.tsx'
import { TraceControl } from '../../../ui/controls/TraceControl.tsx'
import { lazyComponent } from '../../../ui/lazy.tsx'
import { useAfterRelease } from '../../../ui/use-after-release.ts'
import { useMediaQuery } from '../../../ui/use-media.ts'
import { isSettingVisible, useSettings } from './use-settings.ts'
import { WarningNote } from './WarningNote.tsx'

const TradeOff = lazyComponent('The trade-off', () => import('../tuning/TradeOff.tsx'))

interface ControlsProps {
  readonly lab: AnyLab
  readonly names: readonly string[]
  /** Adds the service or call to each label. */
  readonly qualified?: boolean
}

/** Controls and warnings for the named parameters. Those without effect in the current mode are omitted. */
export function Controls({ lab, names, qualified = false }: ControlsProps) {
  const { values, baseline } = useSettings(lab)
  // A wide screen has the trade-off in the right column.
  const isStacked = useMediaQuery(STACKED_LAYOUT_QUERY)
  const tuned = useAfterRelease(useSession((state) => (isStacked ? getTuning(state)?.setting : undefined)))
  const marked = useMarkedControl('set')
  return names
    .filter((name) => isSettingVisible(lab, name, values))
    .map((name) => {
      const warning = lab.warnings?.find(({ param, when }) => param === name && when(values as never))
      const param: Param = qualified
        ? { ...lab.params[name], label: qualifiedLabel(lab.params[name]) }
        : lab.params[name]
      const reason = values[name] === baseline[name] ? undefined : param.whyIneffective?.(values)
      return (
        <div key={name} data-param={name} data-marked={name === marked || undefined}>
          <Control name={name} param={param} values={values} baseline={baseline} />
          {name === tuned && <TradeOff lab={lab} setting={name} />}
          {warning && <WarningNote lab={lab} warning={warning} values={values} />}
          {reason && (
            <p className="control-warning" role="status">
              This setting has no effect. {reason}
            </p>
          )}
        </div>
      )
    })
}

/** The main load and fault sliders, side by side. */
export function LoadAndFaultSliders({ lab }: { readonly lab: AnyLab }) {
  return (
    <section className="dials" aria-label="Load and faults">
      <Controls lab={lab} names={lab.dials} qualified />
    </section>
  )
}

interface ControlProps {
  readonly name: string
  readonly param: Param
  readonly values: ParamValues
  readonly baseline: ParamValues
}

function Control({ name, param, values, baseline }: ControlProps) {
  const value = values[name] ?? param.default
  const original = baseline[name] ?? param.default
  const editsRunB = useEditedRun() === 'second'
  const change = (next: ParamValue): void => (editsRunB ? setSecondRunParam : dragParam)(name, next)
  const changeAll = (next: ParamValues): void => {
    if (editsRunB) for (const entry of Object.entries(next)) setSecondRunParam(...entry)
    else void setParams(next)
  }
  switch (param.kind) {
    case 'number':
      return (
        <NumberControl
          param={param}
          limits={withDependentBounds(param, values)}
          value={Number(value)}
          original={Number(original)}
          onChange={change}
        />
      )
    case 'choice':
      return Object.values(param.options).some(({ impliedParams }) => impliedParams !== undefined) ? (
        <ImpliedParamsChoice name={name} param={param} values={values} baseline={baseline} onChange={changeAll} />
      ) : (
        <ChoiceControl param={param} value={String(value)} original={String(original)} onChange={change} />
      )
    case 'spec':
      return null
    case 'trace':
      return <TraceControl param={param} value={String(value)} />
    case 'switch':
      return (
        <SwitchControl
          label={param.label}
          help={param.help}
          on={value === true}
          changed={value !== original}
          onChange={change}
        />
      )
  }
}
