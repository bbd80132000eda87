import { useState } from 'react'
import type { SystemSpec } from '../../../../../../system/format/types.ts'
import { Field, FormDialog } from '../../builder/FormDialog.tsx'
import { listNodes } from '../../builder/parts.ts'
import { tryGraphEdit } from './apply.ts'
import { type ConnectionKind, listConnectionKinds, planConnection, suggestTarget } from './connect.ts'
import { CLIENTS } from './graph-edit.ts'

const kindTitles: Readonly<Record<ConnectionKind, string>> = {
  calls: 'Call: by every request',
  route: 'Route: one per request',
  cache: 'Cache: stores responses',
  open: 'Open loop: a fixed rate',
  closed: 'Closed loop: clients wait',
}

/** The keys of the two ends of a new arrow. */
export interface Ends {
  readonly from: string
  readonly to: string | undefined
}

interface ConnectDialogProps {
  readonly spec: SystemSpec
  readonly initial: Ends
  readonly onClose: () => void
}

/** Draws an arrow without dragging. It also offers operations, routes and closed-loop clients. */
export function ConnectDialog({ spec, initial, onClose }: ConnectDialogProps) {
  const [ends, setEnds] = useState(initial)
  const { from } = ends
  const nodes = listNodes(spec)
  const targets = nodes.filter(({ key }) => key !== from && key !== CLIENTS)
  const to = targets.find(({ key }) => key === ends.to)?.key ?? suggestTarget(spec, from) ?? targets[0]?.key ?? from
  const kinds = listConnectionKinds(spec, from, to)
  const submit = (field: (name: string) => string): string | undefined => {
    const kind = kinds.find((known) => known === field('kind'))
    return tryGraphEdit((current) => planConnection(current, from, to, kind))
  }
  return (
    <FormDialog title="Connect two nodes" submit="Connect" onSubmit={submit} onClose={onClose}>
      <Field name="from" label="From" options={nodes} value={from} onChange={(key) => setEnds({ from: key, to })} />
      <Field name="to" label="To" options={targets} value={to} onChange={(key) => setEnds({ from, to: key })} />
      {kinds.length > 0 && (
        <Field
          key={kinds[0]}
          name="kind"
          label="Kind"
          options={kinds.map((key) => ({ key, title: kindTitles[key] }))}
        />
      )}
    </FormDialog>
  )
}
