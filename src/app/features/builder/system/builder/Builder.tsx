import { requireSystem } from '../../../../../contract/system/lab.ts'
import { useLayout } from '../../../../ui/layout.ts'
import { CompareSettingsSwitch } from '../../../play/parameters/ComparisonSwitches.tsx'
import '../system.css'
import { Plus } from 'lucide-react'
import { Fragment, useMemo, useState } from 'react'
import { formatCount, formatDuration } from '../../../../../base/units.ts'
import { specOfLab } from '../../../../../contract/derive.ts'
import type { AnyLab } from '../../../../../contract/lab.ts'
import { formatKey, parseKey } from '../../../../../system/format/address.ts'
import { externalFlag } from '../../../../../system/format/external.ts'
import { operationsOf, queueNames } from '../../../../../system/format/operations.ts'
import { parseSystem } from '../../../../../system/format/parse.ts'
import type { SystemSpec } from '../../../../../system/format/types.ts'
import { openDialog } from '../../../../state/page/dialogs.ts'
import { selectScope, useSelectedScope } from '../../../../state/page/scope.ts'
import { useIsPaired } from '../../../../state/run/compare.ts'
import { SwitchControl } from '../../../../ui/controls/SwitchControl.tsx'
import { ActButtons } from '../../../play/parameters/ActButtons.tsx'
import { Controls } from '../../../play/parameters/Controls.tsx'
import { SuggestedFixes } from '../fixes/SuggestedFixes.tsx'
import { editGraph, tryGraphEdit } from '../graph/editing/apply.ts'
import { ConnectDialog } from '../graph/editing/ConnectDialog.tsx'
import { EditBar } from '../graph/editing/EditBar.tsx'
import { CLIENTS } from '../graph/editing/graph-edit.ts'
import { planRemoval } from '../graph/editing/remove.ts'
import { StateDiagramButtons } from '../StateDiagrams.tsx'
import { SaveStatus } from '../saved/SaveStatus.tsx'
import { useSystemText } from '../system-text.ts'
import { markExternal, planOperation } from './edits.ts'
import { Field, FormDialog } from './FormDialog.tsx'
import { PartSettings } from './PartSettings.tsx'
import { Producers } from './Producers.tsx'
import {
  listCalls,
  listLoadKeys,
  listMechanisms,
  listOperations,
  listQueues,
  listServices,
  listSources,
} from './parts.ts'
import { Selection } from './Selection.tsx'
import { Warnings } from './Warnings.tsx'

interface SystemProps {
  readonly lab: AnyLab
  readonly spec: SystemSpec
}

/** The left column of the system builder: the selection's faults and settings, and in a comparison the palette. */
export default function Builder({ lab }: { readonly lab: AnyLab }) {
  const isPaired = useIsPaired()
  // A derived lab exists only for a valid text.
  const spec = useMemo(() => parseSystem(specOfLab(lab)).spec!, [lab])
  const text = useSystemText(lab)
  const scope = useSelectedScope()
  const parts = useMemo(
    () => [...listServices(spec), ...listOperations(spec), ...listCalls(spec), ...listQueues(spec)],
    [spec],
  )
  const part = parts.find(({ key }) => key === scope)
  const address = part && parseKey(part.key, queueNames(spec)).address
  const warnings = <Warnings text={text} parts={[...parts, ...listSources(spec)]} />
  return (
    <section className="settings system-builder" aria-label="Builder" tabIndex={-1}>
      <SaveStatus lab={lab} />
      <CompareSettingsSwitch />
      {isPaired && <EditBar spec={spec} />}
      <Selection spec={spec} scope={scope} part={part} />
      <SuggestedFixes lab={lab} />
      {scope === undefined ? <WholeSystem lab={lab} spec={spec} /> : <Faults lab={lab} scope={scope} />}
      {scope === undefined && warnings}
      <StateDiagramButtons lab={lab} />
      {scope === undefined && <MechanismsInUse spec={spec} />}
      {address?.kind === 'service' && <Operations spec={spec} service={address.service} />}
      {address?.kind === 'queue' && <Producers spec={spec} queue={address.queue} />}
      {part && <PartSettings key={part.key} lab={lab} spec={spec} part={part} title="Settings" />}
      {address?.kind === 'service' && <Ownership spec={spec} service={address.service} />}
      {scope === 'traffic' && <Sources lab={lab} spec={spec} />}
      {scope === 'traffic' && <AddTraffic spec={spec} />}
      {scope !== undefined && <Exports lab={lab} scope={scope} />}
      {scope !== undefined && (
        <div className="setting-notes">
          <div>{warnings}</div>
        </div>
      )}
    </section>
  )
}

function WholeSystem({ lab, spec }: SystemProps) {
  return (
    <>
      <p className="control-group note">
        Select a node or an arrow in the graph to inject a fault, change its settings or add a mechanism.
      </p>
      <Loads lab={lab} spec={spec} />
    </>
  )
}

/** A list of the mechanisms in use that leads to their settings. */
function MechanismsInUse({ spec }: Pick<SystemProps, 'spec'>) {
  const parts = [...listSources(spec), ...listServices(spec), ...listOperations(spec), ...listCalls(spec)].filter(
    (part) => listMechanisms(spec, part).length > 0,
  )
  if (parts.length === 0) return null
  return (
    <details className="control-group builder-fold mechanism-list">
      <summary>Mechanisms in use</summary>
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
    </details>
  )
}

/** The controls that set the load. Several are folded, and each then gets the title of its source. */
function Loads({ lab, spec }: SystemProps) {
  const keys = listLoadKeys(spec)
  const owners = [...listSources(spec), ...listQueues(spec)]
  // A phone has `FirstLoad`.
  if (useLayout() === 'phone' && keys.length < 2) return null
  if (keys.length < 2)
    return (
      <section className="control-group" aria-label="Load">
        <Controls lab={lab} names={keys} />
      </section>
    )
  return (
    <details className="control-group builder-fold">
      <summary>Load from {formatCount(keys.length, 'sources')}</summary>
      {keys.map((key) => (
        <fieldset key={key} className="load-source">
          <legend>{owners.findLast((owner) => key.startsWith(`${owner.key}.`))?.title}</legend>
          <Controls lab={lab} names={[key]} />
        </fieldset>
      ))}
    </details>
  )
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

/** A service's named operations, each of which leads to its settings. */
function Operations({ spec, service }: { readonly spec: SystemSpec; readonly service: string }) {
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
      <AddButton label="Add operation">
        {(close) => (
          <FormDialog
            title={`Add an operation to ${service}`}
            submit="Add operation"
            onSubmit={(field) => tryGraphEdit((current) => planOperation(current, service, field('name')))}
            onClose={close}
          >
            <Field name="name" label="Name" />
          </FormDialog>
        )}
      </AddButton>
    </>
  )
}

const Ownership = ({ spec, service }: { readonly spec: SystemSpec; readonly service: string }) => (
  <div className="control-group">
    <SwitchControl
      label={externalFlag.label}
      help={externalFlag.help}
      on={spec.services.some(({ external, name }) => name === service && external)}
      onChange={(isExternal) => markExternal(service, isExternal)}
    />
  </div>
)

const AddTraffic = ({ spec }: Pick<SystemProps, 'spec'>) => (
  <AddButton label="Add traffic">
    {(close) => <ConnectDialog spec={spec} initial={{ from: CLIENTS, to: undefined }} onClose={close} />}
  </AddButton>
)

interface AddButtonProps {
  readonly label: string
  /** Renders the dialog that the button opens. */
  readonly children: (close: () => void) => React.ReactNode
}

function AddButton({ label, children }: AddButtonProps) {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <div className="builder-tools">
        <button type="button" className="button" onClick={() => setOpen(true)}>
          <Plus size={14} aria-hidden /> {label}
        </button>
      </div>
      {isOpen && children(() => setOpen(false))}
    </>
  )
}

function Sources({ lab, spec }: SystemProps) {
  return listSources(spec).map((part, _, all) => (
    <Fragment key={part.key}>
      <PartSettings
        lab={lab}
        spec={spec}
        part={part}
        title={part.title}
        onRemove={
          all.length > 1 || spec.queues ? () => editGraph((current) => planRemoval(current, part.key)) : undefined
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
  const [first] = requireSystem(lab).exporters.filter((exporter) => exporter.scope === scope)
  if (!first) return null
  return (
    <div className="builder-tools">
      <button type="button" className="button" onClick={() => openDialog({ shown: 'export', target: first.key })}>
        Export this configuration
      </button>
    </div>
  )
}
