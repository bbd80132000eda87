import '../system/system.css'
import { Fragment, useMemo } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { isFixable } from '../../../../system/drills/changes.ts'
import { listHops, nodeOf, TRAFFIC, titleOfScope } from '../../../../system/drills/places.ts'
import type { SystemSpec } from '../../../../system/format/types.ts'
import { selectScope, useSelectedScope } from '../../../state/page/scope.ts'
import { PartSettings } from '../system/builder/PartSettings.tsx'
import { listCalls, listOperations, listQueues, listServices, listSources } from '../system/builder/parts.ts'
import { ScopeMenu } from '../system/builder/Selection.tsx'
import { keepFixable, withFixableSection } from './fixable.ts'
import { PartFacts } from './PartFacts.tsx'

interface DrillPartProps {
  readonly lab: AnyLab
  readonly spec: SystemSpec
  readonly isEditable: boolean
}

/** The selected part: its settings, as a list or as the builder's form, and its calls. */
export function DrillPart({ lab, spec, isEditable }: DrillPartProps) {
  const scope = useSelectedScope()
  // The builder's warnings would point at the weakness.
  const fixable = useMemo(() => ({ ...lab, params: keepFixable(lab.params, ''), warnings: [] }), [lab])
  const others = [...listServices(spec), ...listOperations(spec), ...listCalls(spec), ...listQueues(spec)]
  const parts = scope === TRAFFIC ? listSources(spec) : others.filter(({ key }) => key === scope)
  return (
    <section className="settings system-builder drill-part" aria-label="Selected part" tabIndex={-1}>
      <div className="builder-selection">
        <ScopeMenu spec={spec} scope={scope} />
      </div>
      {scope === undefined && (
        <p className="note">
          Select a node or an arrow to see its settings and charts. The graph’s figures are for the last second.
        </p>
      )}
      {scope !== undefined && <Neighbours spec={spec} scope={scope} />}
      {parts.map((part) =>
        isEditable && scope !== TRAFFIC ? (
          <PartSettings
            key={part.key}
            lab={fixable}
            spec={spec}
            part={withFixableSection(part)}
            title="Settings"
            isRemovable={isFixable}
          />
        ) : (
          <Fragment key={part.key}>
            {parts.length > 1 && <h3>{part.title}</h3>}
            <PartFacts lab={lab} spec={spec} part={part} />
          </Fragment>
        ),
      )}
    </section>
  )
}

/** Leads from a service to its calls, which have settings of their own, and from a call to its ends. */
function Neighbours({ spec, scope }: { readonly spec: SystemSpec; readonly scope: string }) {
  const hops = listHops(spec)
  const ends = hops.filter((hop) => hop.scope === scope).flatMap(({ from, to }) => [from, to])
  const node = nodeOf(scope)
  const touching = hops.flatMap((hop) => {
    if (hop.from !== node && hop.to !== node) return []
    return hop.scope ?? (hop.from === node ? hop.to : hop.from)
  })
  return (
    <nav className="drill-neighbours" aria-label="Connected parts">
      {[...new Set(ends.length > 0 ? ends : touching)].map((other) => (
        <button
          key={other}
          type="button"
          className="button small"
          onClick={({ currentTarget }) => {
            currentTarget.closest('section')?.querySelector('select')?.focus({ preventScroll: true })
            selectScope(other)
          }}
        >
          {other === TRAFFIC ? 'Clients' : titleOfScope(spec, other)}
        </button>
      ))}
    </nav>
  )
}
