import { parseKey } from '../../../../labs/system/spec/address.ts'
import type { SystemSpec } from '../../../../labs/system/spec/types.ts'
import { submitCall, submitName, submitOperation, submitQueue, submitService, submitTraffic } from './edits.ts'
import { Field, FormDialog } from './FormDialog.tsx'
import { listEndpoints, suggestCall } from './parts.ts'

export type FormName = 'service' | 'operation' | 'call' | 'queue' | 'traffic' | 'rename'

interface BuilderDialogProps {
  readonly form: FormName
  readonly spec: SystemSpec
  /** The selected service, which the form starts from. */
  readonly service: string | undefined
  /** The selected operation, if one is selected. */
  readonly operation: string | undefined
  readonly onClose: () => void
}

const trafficKinds = [
  { key: 'open', title: 'Open loop: requests arrive at a rate' },
  { key: 'closed', title: 'Closed loop: each client waits for its response' },
]

const callKinds = [
  { key: 'calls', title: 'Call: every request makes it' },
  { key: 'route', title: 'Route entry: each request takes one entry' },
]

function CallForm({
  spec,
  caller,
  onClose,
}: Pick<BuilderDialogProps, 'spec' | 'onClose'> & { readonly caller: string }) {
  const services = listEndpoints(spec)
  const call = suggestCall(spec, caller)
  const isOperation = parseKey(caller).address.kind === 'operation'
  return (
    <FormDialog
      title="Add a call"
      submit="Add call"
      onSubmit={(field) => submitCall(spec, field('from'), field('to'), field('list') === 'route' ? 'route' : 'calls')}
      onClose={onClose}
    >
      <Field name="from" label="From" options={services} initial={isOperation ? caller : call?.from} />
      <Field name="to" label="To" options={services} initial={call?.to} />
      <Field name="list" label="Kind" options={callKinds} />
    </FormDialog>
  )
}

function QueueForm({
  spec,
  producer,
  onClose,
}: Pick<BuilderDialogProps, 'spec' | 'onClose'> & { readonly producer: string }) {
  const endpoints = listEndpoints(spec)
  const consumer = endpoints.findLast(({ key }) => key !== producer)?.key
  return (
    <FormDialog
      title="Add a message queue"
      submit="Add queue"
      onSubmit={(field) => submitQueue(spec, field('name'), field('producer'), field('consumer'))}
      onClose={onClose}
    >
      <Field name="name" label="Name" />
      <Field
        name="producer"
        label="Producer"
        options={endpoints}
        initial={consumer === undefined ? '' : producer}
        none="Outside the system"
      />
      <Field name="consumer" label="Consumer" options={endpoints} initial={consumer} />
    </FormDialog>
  )
}

/** The forms that change a system's topology. */
export function BuilderDialog({ form, spec, service, operation, onClose }: BuilderDialogProps) {
  const services = listEndpoints(spec)
  const from = service ?? services[0]?.key ?? ''
  switch (form) {
    case 'service':
      return (
        <FormDialog
          title="Add a service"
          submit="Add service"
          onSubmit={(field) => submitService(spec, field('name'), field('caller'))}
          onClose={onClose}
        >
          <Field name="name" label="Name" />
          <Field name="caller" label="Called by" options={services} initial={operation ?? from} none="No service" />
        </FormDialog>
      )
    case 'operation':
      return (
        <FormDialog
          title={`Add an operation to ${from}`}
          submit="Add operation"
          onSubmit={(field) => submitOperation(spec, from, field('name'))}
          onClose={onClose}
        >
          <Field name="name" label="Name" />
        </FormDialog>
      )
    case 'call':
      return <CallForm spec={spec} caller={operation ?? from} onClose={onClose} />
    case 'queue':
      return <QueueForm spec={spec} producer={operation ?? from} onClose={onClose} />
    case 'traffic':
      return (
        <FormDialog
          title="Add a traffic source"
          submit="Add traffic"
          onSubmit={(field) => submitTraffic(field('to'), field('loop') === 'closed')}
          onClose={onClose}
        >
          <Field name="to" label="To" options={services} />
          <Field name="loop" label="Kind" options={trafficKinds} />
        </FormDialog>
      )
    case 'rename':
      return (
        <FormDialog
          title={`Rename ${from}`}
          submit="Rename"
          onSubmit={(field) => submitName(spec, from, field('name'))}
          onClose={onClose}
        >
          <Field name="name" label="Name" initial={from} />
        </FormDialog>
      )
  }
}
