import './compare.css'
import { X } from 'lucide-react'
import { labOf, SPEC } from '../../../../contract/derive.ts'
import { settableParamsOf } from '../../../../contract/design/design-slot.ts'
import { formatParamValue, qualifiedLabel } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { ParamValue } from '../../../../contract/param.ts'
import { listStructureChanges } from '../../../../contract/structure-changes.ts'
import {
  promoteRunB,
  selectEditedRun,
  selectOverrides,
  stopComparing,
  useEditedRun,
} from '../../../state/run/compare.ts'
import { DisplayedRunContext } from '../../../state/session/displayed-run.ts'
import { useOtherRun } from '../../../state/session/other-run.ts'
import { useSession } from '../../../state/session/session.ts'
import { lazyComponent } from '../../../ui/lazy.tsx'

export const ComparisonResults = lazyComponent('The comparison', () => import('./ComparisonResults.tsx'))

/** Shows and selects which of two compared runs the controls edit. */
export function EditedRunSelector({ label, note }: { readonly label: string; readonly note?: string }) {
  const editing = useEditedRun()
  if (!editing) return null
  return (
    <div className="edited-run">
      <span aria-hidden>{label}</span>
      <fieldset className="segments">
        <legend className="unseen">{label}</legend>
        {(['first', 'second'] as const).map((run) => (
          <button
            key={run}
            type="button"
            className="segment"
            aria-pressed={editing === run}
            onClick={() => selectEditedRun(run)}
          >
            {run === 'first' ? 'Run A' : 'Run B'}
          </button>
        ))}
      </fieldset>
      {note && <small>{note}</small>}
    </div>
  )
}

function RunSwitch() {
  const editing = useEditedRun()
  return (
    <fieldset className="segments" aria-label="Shown run">
      {(['first', 'second'] as const).map((run) => (
        <button
          key={run}
          type="button"
          className="segment"
          aria-pressed={editing === run}
          onClick={() => selectEditedRun(run)}
        >
          {run === 'first' ? 'A' : 'B'}
        </button>
      ))}
    </fieldset>
  )
}

interface ComparedRunsProps {
  readonly lab: AnyLab
  /** Shows only the run that is being edited, and leaves `ComparisonResults` to the caller. */
  readonly inTurn?: boolean
  /** Renders the content of one run. */
  readonly children: (lab: AnyLab) => React.ReactNode
}

/** The builder's runs A and B side by side, with the same traffic and clock. */
export function ComparedRuns({ lab, inTurn = false, children }: ComparedRunsProps) {
  const editing = useEditedRun()
  const second = useOtherRun((state) => state.lab) ?? lab
  return (
    <>
      {!inTurn && <ComparisonResults lab={lab} />}
      <div className="runs">
        {inTurn && <RunSwitch />}
        <section
          className="run"
          aria-label="Run A"
          data-shown={inTurn ? editing === 'first' : undefined}
          inert={inTurn && editing !== 'first'}
        >
          <header className="run-head">
            <h2>A</h2>
            <p>Baseline</p>
            {editing === 'first' && (
              <span className="editing-badge" data-picture="out">
                Editing
              </span>
            )}
          </header>
          {children(lab)}
        </section>
        <section
          className="run"
          aria-label="Run B"
          data-shown={inTurn ? editing === 'second' : undefined}
          inert={inTurn && editing !== 'second'}
        >
          <header className="run-head">
            <h2>B</h2>
            <Differences lab={lab} />
            {editing === 'second' && (
              <span className="editing-badge" data-picture="out">
                Editing
              </span>
            )}
            <button
              type="button"
              className="button small"
              data-picture="out"
              onClick={promoteRunB}
              data-hint="End the comparison and continue with run B"
            >
              Keep B
            </button>
            <button
              type="button"
              className="icon-button"
              data-picture="out"
              aria-label="End comparison"
              onClick={stopComparing}
            >
              <X size={16} strokeWidth={1.75} aria-hidden />
            </button>
          </header>
          <DisplayedRunContext value={useOtherRun}>{children(second)}</DisplayedRunContext>
        </section>
      </div>
    </>
  )
}

/** Names what run B has in place of run A's values. */
export function Differences({ lab }: { readonly lab: AnyLab }) {
  const other = useSession(selectOverrides)
  const first = useSession((state) => state.frame?.params)
  const isShared = (name: string): boolean => name !== SPEC && Object.hasOwn(lab.params, name)
  const names = Object.keys(other).filter((name) => isShared(name) && other[name] !== first?.[name])
  const structure = SPEC in other ? listStructureChanges(lab, labOf(lab, other)).join(', ') || 'edited system' : ''
  if (names.length === 0 && structure === '') return <p>Same as A. Change a setting.</p>
  const text = (name: string, value: ParamValue | undefined): string => {
    const param = settableParamsOf(lab)[name]
    return param ? formatParamValue(param, value ?? param.default) : String(value)
  }
  const label = (name: string): string => qualifiedLabel(settableParamsOf(lab)[name] ?? { label: name })
  return (
    <p>
      {structure && <b>{structure}</b>}
      {names.map((name, i) => (
        <span key={name}>
          {(i > 0 || structure !== '') && ', '}
          {label(name)}: {text(name, first?.[name])} → <b>{text(name, other[name])}</b>
        </span>
      ))}
    </p>
  )
}
