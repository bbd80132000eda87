import './chain.css'
import { formatParamValue } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { ChainLink } from '../../../../contract/system/diagnosis.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import { showSettings } from '../../../state/page/panels.ts'
import { selectScope } from '../../../state/page/scope.ts'
import { useSession } from '../../../state/session/session.ts'
import { Quantities } from '../../../ui/Emphasis.tsx'

interface DiagnosisChainProps {
  readonly lab: AnyLab
  readonly links: readonly ChainLink[]
}

/** A system's diagnosis, from the cause to the users. */
export function DiagnosisChain({ lab, links }: DiagnosisChainProps) {
  const chain = links.filter(({ role }) => role !== 'note')
  const notes = links.filter(({ role }) => role === 'note').map(({ text }) => text)
  return (
    <section className="panel-section" data-testid="diagnosis">
      {chain.length > 0 && (
        <ol className="chain" aria-label="From the cause to the users">
          {chain.map(({ role, setting, text }) => (
            <li key={text}>
              <span className="chain-mark">
                <ToneShape tone={role === 'effect' ? 'caution' : 'failed'} />
              </span>
              <span className="chain-text">
                {role === 'cause' && <b>Cause: </b>}
                <Quantities text={text} /> {setting !== undefined && <SettingButton lab={lab} name={setting} />}
              </span>
            </li>
          ))}
        </ol>
      )}
      {notes.length > 0 && <p className="note">{notes.join(' ')}</p>}
    </section>
  )
}

/** Shows a setting's value, such as “Workers: 8”, and selects the part that has it. */
function SettingButton({ lab, name }: { readonly lab: AnyLab; readonly name: string }) {
  const value = useSession(({ frame }) => frame?.params[name])
  const param = lab.params[name]
  if (!param || value === undefined) return null
  const show = (): void => {
    selectScope(param.scope)
    showSettings()
  }
  return (
    <button type="button" className="chain-setting" data-hint="Show this setting" onClick={show}>
      {param.label}: {formatParamValue(param, value).replace(` ${param.label.toLowerCase()}`, '')}
    </button>
  )
}
