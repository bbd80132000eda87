import { removeQueue } from '../../../../labs/system/spec/edit-queues.ts'
import { Producers } from './Producers.tsx'
import '../system.css'
import { ChevronLeft, Crosshair, Pencil, Plus, Trash2 } from 'lucide-react'
import { Fragment, useMemo, useState } from 'react'
import { formatDuration } from '../../../../base/units.ts'
import { labOf, specOfLab } from '../../../../contract/derive.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { formatKey, ownerOf, parseKey } from '../../../../labs/system/spec/address.ts'
import { removeCall, removeOperation, removeService, removeTraffic } from '../../../../labs/system/spec/edit.ts'
import { operationsOf, queueNames } from '../../../../labs/system/spec/operations.ts'
import { parseSystem } from '../../../../labs/system/spec/parse.ts'
import type { SystemSpec } from '../../../../labs/system/spec/types.ts'
import { useComparison } from '../../../state/compare.ts'
import { openDialog } from '../../../state/dialogs.ts'
import { selectScope, useSelectedScope } from '../../../state/scope.ts'
import { showNotice } from '../../../state/session.ts'
import { IconButton } from '../../../ui/IconButton.tsx'
import { ActButtons } from '../../parameters/ActButtons.tsx'
import { Controls } from '../../parameters/Controls.tsx'
import { editSystem } from '../run-system.ts'
import { SaveStatus } from '../saved/SaveStatus.tsx'
import { useSystemText, withChanges } from '../system-text.ts'
import { BuilderDialog, type FormName } from './BuilderDialog.tsx'
import { PartSettings } from './PartSettings.tsx'
import {
  listCalls,
  listEndpoints,
  listLoadKeys,
  listMechanisms,
  listOperations,
  listQueues,
  listServices,
  listSources,
  type Part,
} from './parts.ts'
import { Warnings } from './Warnings.tsx'

interface SystemProps {
  readonly lab: AnyLab
  readonly spec: SystemSpec
}

/** The left column of the system builder: buttons that change the topology, and the selection's faults and settings. */
export default function Builder({ lab: first }: { readonly lab: AnyLab }) {
  const overrides = useComparison((state) => (state.on && state.editing === 'second' ? state.overrides : undefined))
  const lab = labOf(first, overrides ?? {})
  // A derived lab exists only for a valid text.
  const spec = useMemo(() => parseSystem(specOfLab(lab)).spec!, [lab])
  const text = useSystemText(first)
  const scope = useSelectedScope()
  const [form, setForm] = useState<FormName>()
  const parts = useMemo(
    () => [...listServices(spec), ...listOperations(spec), ...listCalls(spec), ...listQueues(spec)],
    [spec],
  )
  const part = parts.find(({ key }) => key === scope)
  const address = part && parseKey(part.key, queueNames(spec)).address
  const kind = address?.kind
  const service = address && ownerOf(address)
  const add = (name: FormName) => (
    <button
      type="button"
      className="button"
      disabled={name === 'call' && listEndpoints(spec).length < 2}
      onClick={() => setForm(name)}
    >
      <Plus size={14} aria-hidden /> Add {name}
    </button>
  )
  return (
    <section className="settings system-builder" aria-label="Builder" tabIndex={-1}>
      <SaveStatus lab={first} />
      <div className="builder-tools">
        {add('service')}
        {add('call')}
        {add('queue')}
      </div>
      <div className="builder-selection">
        {scope !== undefined && (
          <IconButton
            label="Back to the whole system"
            icon={ChevronLeft}
            onClick={(event) => leave(event, () => selectScope(undefined))}
          />
        )}
        <ScopeMenu spec={spec} scope={scope} />
        {part && scope === service && (
          <IconButton label="Rename service" icon={Pencil} onClick={() => setForm('rename')} />
        )}
        {part && (
          <IconButton
            label={`Remove ${kind}`}
            icon={Trash2}
            onClick={(event) => leave(event, () => remove(spec, part))}
          />
        )}
      </div>
      <Warnings text={overrides ? withChanges(lab, overrides) : text} />
      {scope === undefined ? <WholeSystem lab={lab} spec={spec} /> : <Faults lab={first} scope={scope} />}
      {kind === 'service' && <Operations spec={spec} service={service} add={add('operation')} />}
      {address?.kind === 'queue' && <Producers spec={spec} queue={address.queue} />}
      {part && <PartSettings key={part.key} lab={lab} spec={spec} part={part} title="Settings" />}
      {scope === 'traffic' && <Sources lab={lab} spec={spec} />}
      {scope === 'traffic' && <div className="builder-tools">{add('traffic')}</div>}
      {scope !== undefined && <Exports lab={first} scope={scope} />}
      {form && (
        <BuilderDialog
          form={form}
          spec={spec}
          service={service}
          operation={kind === 'operation' ? scope : undefined}
          onClose={() => setForm(undefined)}
        />
      )}
    </section>
  )
}

/** Runs the action of a button that is about to disappear, and keeps the focus beside it. */
function leave({ currentTarget }: React.MouseEvent, action: () => void): void {
  currentTarget.parentElement?.querySelector('select')?.focus()
  action()
}

function remove(spec: SystemSpec, { key, title }: Part): void {
  const { queues = [], traffic } = spec
  const { address } = parseKey(key, queueNames(spec))
  const service = ownerOf(address) ?? ''
  const consumed = queues.find(({ consumer }) => consumer === service)
  if (address.kind === 'queue') editSystem(`removing ${title}`, (text) => removeQueue(text, key))
  else if (address.kind === 'call') editSystem(`removing ${title}`, (text) => removeCall(text, address))
  else if (address.kind === 'operation')
    editSystem(`removing ${title}`, (text) => removeOperation(text, service, address.operation))
  else if (consumed)
    showNotice(`“${title}” consumes the queue “${consumed.name}”.`, [
      'Remove the queue first, or give it another consumer in the YAML.',
    ])
  else if (queues.length > 0 || traffic.some(({ to }) => to !== service))
    editSystem(`removing ${title}`, (text) => removeService(text, service))
  else
    showNotice(`“${title}” receives all the traffic.`, [
      'Select Clients and add traffic to another service before you remove it.',
    ])
}

function ScopeMenu({ spec, scope }: { readonly spec: SystemSpec; readonly scope: string | undefined }) {
  const operations = listOperations(spec)
  const options = (parts: readonly Part[]) =>
    parts.map(({ key, title }) => (
      <option key={key} value={key}>
        {title}
      </option>
    ))
  return (
    <select
      className="menu"
      aria-label="Selection"
      value={scope ?? ''}
      onChange={({ target }) => selectScope(target.value || undefined)}
    >
      <option value="">Whole system</option>
      <option value="traffic">Clients</option>
      <optgroup label="Services">{options(listServices(spec))}</optgroup>
      {operations.length > 0 && <optgroup label="Operations">{options(operations)}</optgroup>}
      <optgroup label="Calls">{options(listCalls(spec))}</optgroup>
      {spec.queues && <optgroup label="Queues">{options(listQueues(spec))}</optgroup>}
    </select>
  )
}

/** The load, and a list of the mechanisms in use that leads to their settings. */
function WholeSystem({ lab, spec }: SystemProps) {
  const parts = [...listSources(spec), ...listServices(spec), ...listOperations(spec), ...listCalls(spec)].filter(
    (part) => listMechanisms(spec, part).length > 0,
  )
  return (
    <>
      <p className="control-group note">
        Select a service or an arrow in the graph to break it, change its settings or add a mechanism.
      </p>
      <section className="control-group" aria-label="Load">
        <h3>Load</h3>
        <Loads lab={lab} spec={spec} />
        <ActButtons lab={lab} names={listActs(lab, 'traffic')} />
      </section>
      <div className="builder-tools">
        <button
          type="button"
          className="button"
          data-hint="Injects each fault into each service and ranks the damage"
          onClick={() => openDialog({ shown: 'weak-points' })}
        >
          <Crosshair size={14} aria-hidden /> Find weak points
        </button>
      </div>
      {parts.length > 0 && (
        <section className="control-group mechanism-list" aria-label="Mechanisms in use">
          <h3>Mechanisms in use</h3>
          {parts.map((part) => (
            <button
              key={part.key}
              type="button"
              onClick={() => selectScope(parseKey(part.key).address.kind === 'traffic' ? 'traffic' : part.key)}
            >
              <b>{part.title}</b>{' '}
              {listMechanisms(spec, part)
                .map(({ title }) => title)
                .join(', ')}
            </button>
          ))}
        </section>
      )}
    </>
  )
}

/** The controls that set the load. Several have the same label, so each then gets the title of its source. */
function Loads({ lab, spec }: SystemProps) {
  const keys = listLoadKeys(spec)
  const owners = [...listSources(spec), ...listQueues(spec)]
  if (keys.length < 2) return <Controls lab={lab} names={keys} />
  return keys.map((key) => (
    <fieldset key={key} className="load-source">
      <legend>{owners.findLast((owner) => key.startsWith(`${owner.key}.`))?.title}</legend>
      <Controls lab={lab} names={[key]} />
    </fieldset>
  ))
}

/** Lists the acts of a scope. Those of a single traffic source are listed only for its `prefix`. */
function listActs(lab: AnyLab, scope: string, prefix?: string): readonly string[] {
  const sourceOf = (name: string): string | undefined => {
    const { address } = parseKey(name)
    return address.kind === 'traffic' ? formatKey(address) : undefined
  }
  return Object.keys(lab.acts).filter((name) => lab.acts[name]?.scope === scope && sourceOf(name) === prefix)
}

function Faults({ lab, scope }: { readonly lab: AnyLab; readonly scope: string }) {
  return (
    <section className="control-group" aria-label="Faults">
      <h3>Faults</h3>
      <ActButtons lab={lab} names={listActs(lab, scope)} />
    </section>
  )
}

interface OperationsProps {
  readonly spec: SystemSpec
  readonly service: string | undefined
  /** The button that adds one. */
  readonly add: React.ReactNode
}

/** A service's named operations, each of which leads to its settings. */
function Operations({ spec, service, add }: OperationsProps) {
  const own = spec.services.filter(({ name }) => name === service).flatMap((each) => operationsOf(each).slice(1))
  return (
    <>
      {own.length > 0 && (
        <section className="control-group mechanism-list" aria-label="Operations">
          <h3>Operations</h3>
          {own.map(({ key, label, name, serviceTime }) => (
            <button key={key} type="button" onClick={() => selectScope(key)}>
              <b>{label ?? name}</b> {formatDuration(serviceTime)}
            </button>
          ))}
        </section>
      )}
      <div className="builder-tools">{add}</div>
    </>
  )
}

function Sources({ lab, spec }: SystemProps) {
  return listSources(spec).map((part, index, all) => (
    <Fragment key={part.key}>
      <PartSettings
        lab={lab}
        spec={spec}
        part={part}
        title={part.title}
        onRemove={
          all.length > 1 ? () => editSystem('removing traffic', (text) => removeTraffic(text, index)) : undefined
        }
      />
      {all.length > 1 && (
        <section className="control-group" aria-label={`Spike of ${part.title}`}>
          <ActButtons lab={lab} names={listActs(lab, 'traffic', part.key)} />
        </section>
      )}
    </Fragment>
  ))
}

function Exports({ lab, scope }: { readonly lab: AnyLab; readonly scope: string }) {
  const [first] = lab.exporters.filter((exporter) => exporter.scope === scope)
  if (!first) return null
  return (
    <div className="builder-tools">
      <button type="button" className="button" onClick={() => openDialog({ shown: 'export', target: first.key })}>
        Export this configuration
      </button>
    </div>
  )
}
