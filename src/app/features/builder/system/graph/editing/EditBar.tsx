import './editing.css'
import { MoveRight } from 'lucide-react'
import { useState } from 'react'
import { ownerOf, parseKey } from '../../../../../../system/format/address.ts'
import type { SystemSpec } from '../../../../../../system/format/types.ts'
import { useSelectedScope } from '../../../../../state/page/scope.ts'
import { useIsPaired } from '../../../../../state/run/compare.ts'
import { listNodes } from '../../builder/parts.ts'
import { useEditReport } from '../../store.ts'
import { ConnectDialog, type Ends } from './ConnectDialog.tsx'
import { suggestConnection } from './connect.ts'
import { Palette } from './Palette.tsx'
import { useEditableSpec } from './use-editable-spec.ts'

/** The bar above a graph that can be edited. Two compared graphs leave it to the left column. */
export function GraphEditBar() {
  const spec = useEditableSpec()
  const isPaired = useIsPaired()
  return spec && !isPaired ? <EditBar spec={spec} /> : null
}

/** The palette, the Connect button and the result of the last edit. */
export function EditBar({ spec }: { readonly spec: SystemSpec }) {
  const scope = useSelectedScope()
  const [ends, setEnds] = useState<Ends>()
  const connect = (): void => {
    const isNode = listNodes(spec).some(({ key }) => key === scope)
    const caller = isNode || scope === undefined ? scope : ownerOf(parseKey(scope).address)
    setEnds(suggestConnection(spec, caller))
  }
  return (
    <div className="edit-bar" data-picture="out">
      <fieldset>
        <legend className="unseen">Edit the system</legend>
        <Palette />
        <button type="button" className="button small" onClick={connect}>
          <MoveRight size={14} strokeWidth={1.75} aria-hidden /> Connect
        </button>
      </fieldset>
      <Report />
      {ends && <ConnectDialog spec={spec} initial={ends} onClose={() => setEnds(undefined)} />}
    </div>
  )
}

function Report() {
  const { isRejected, outcome, replay } = useEditReport()
  return (
    <p className="edit-report">
      <span role="status" className={isRejected ? 'failed-text' : undefined}>
        <b>{outcome}</b> {replay}
      </span>
      {outcome + replay === '' && (
        <span className="edit-hint">Drag a node to move it, or its dot to connect it. Double-click renames it.</span>
      )}
    </p>
  )
}
