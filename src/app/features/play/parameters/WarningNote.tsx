import { useId } from 'react'
import { fillTemplate, formatParams } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { getParam, type ParamValues } from '../../../../contract/param.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import type { JobResult } from '../../../../worker/protocol.ts'
import { useBackgroundJob } from '../../../state/jobs/use-job.ts'
import { openComparison } from '../../../state/run/compare.ts'
import { loadUserSettings } from '../../../state/session/scenario-edits.ts'
import { showNotice } from '../../../state/session/session.ts'
import { LoadError } from '../../../ui/LoadError.tsx'

interface WarningNoteProps {
  readonly lab: AnyLab
  readonly warning: NonNullable<AnyLab['warnings']>[number]
  readonly values: ParamValues
}

/** A misconfiguration warning. Its button compares a run that shows the failure with a fixed one. */
export function WarningNote({ lab, warning: { param, text, message }, values }: WarningNoteProps) {
  const job = useBackgroundJob()
  const id = useId()
  const open = (result: JobResult): void => {
    if (result.kind !== 'proof') return
    openComparison(result.proof, result.proof.time)
    const whose = result.own
      ? 'The first run uses your settings.'
      : 'The first run uses example settings, because yours did not reproduce the failure in this test.'
    showNotice(message, [`${whose} The other run applies a fix. Undo restores your run.`])
  }
  const prove = (): void =>
    void loadUserSettings(lab, values).then(
      (params) => job.start({ kind: 'proof', lab: lab.id, param, params }, open),
      () => showNotice('The demonstration could not be loaded.', ['Check your connection and try again.']),
    )
  return (
    <div className="control-warning">
      <p id={id} role="status">
        <ToneShape tone="caution" /> <b>{getParam(lab, param).label}:</b>{' '}
        {fillTemplate(text, formatParams(lab.params, values))}
      </p>{' '}
      <button type="button" aria-describedby={id} onClick={job.running ? job.cancel : prove}>
        {job.running ? 'Cancel' : 'Show the failure'}
      </button>
      {job.failure !== undefined && <LoadError what="The demonstration" failure={job.failure} onRetry={job.retry} />}
    </div>
  )
}
