import { requireSystem } from '../../../../../contract/system/lab.ts'
import '../system.css'
import { useMemo } from 'react'
import { formatCount } from '../../../../../base/units.ts'
import { specOf, specOfLab } from '../../../../../contract/derive.ts'
import type { AnyLab } from '../../../../../contract/lab.ts'
import type { ParamValues } from '../../../../../contract/param.ts'
import { canGrade } from '../../../../../course/model/challenge-params.ts'
import { callsOf } from '../../../../../system/format/operations.ts'
import { parseSystem } from '../../../../../system/format/parse.ts'
import { showSideTool, usePanels } from '../../../../state/page/panels.ts'
import { useSelectedScope } from '../../../../state/page/scope.ts'
import { choosePreset } from '../../../../state/routing/choose-preset.ts'
import { replayPreset } from '../../../../state/run/preset-playback.ts'
import { findPreset } from '../../../../state/session/scenario-edits.ts'
import { useSession } from '../../../../state/session/session.ts'
import { Emphasis } from '../../../../ui/Emphasis.tsx'
import { useLayout } from '../../../../ui/layout.ts'
import { FaultButton } from '../../../play/playback/FaultButton.tsx'
import { useScenarioSummary } from '../../../play/summary/Headline.tsx'
import { useSavedName } from '../store.ts'

/** The preset from which users build their own system. */
const NEW_SYSTEM = 'new'

const titleOf = (text: string): string | undefined => parseSystem(text).spec?.title

/** Returns the incident that a system was edited from. It must still have the incident's title, services and calls. */
function findIncident(lab: AnyLab, title: string | undefined): AnyLab['presets'][number] | undefined {
  const origin = requireSystem(lab).challenges.find(
    (challenge) => titleOf(specOf(challenge.fixed as ParamValues)) === title && canGrade(lab, challenge),
  )
  return origin && findPreset(lab, origin.key)
}

function describeSize(lab: AnyLab): string {
  const { queues = [], services } = parseSystem(specOfLab(lab)).spec!
  const calls = formatCount(services.flatMap(callsOf).length, 'calls')
  return [
    formatCount(services.length, 'services'),
    calls,
    ...(queues[0] ? [formatCount(queues.length, 'queues')] : []),
  ].join(', ')
}

function showChallenge(challenge: string): void {
  usePanels.setState({ challenge })
  showSideTool('goals')
}

/**
 * Describes the builder's running scenario, with a button for its fault or its challenge. Hidden while part of the
 * system is selected.
 */
export default function Introduction({ lab }: { readonly lab: AnyLab }) {
  const running = useSession((state) => findPreset(lab, state.preset))
  const title = useMemo(() => titleOf(specOfLab(lab)), [lab])
  const incident = useMemo(() => findIncident(lab, title), [lab, title])
  const saved = useSavedName()
  // Smaller layouts show the fault button in the playback bar instead.
  const hasFaultButton = useLayout() === 'laptop' && running !== undefined && running.key !== NEW_SYSTEM
  const result = useScenarioSummary()
  if (useSelectedScope() !== undefined) return null
  const heading = running?.title ?? (incident ? `${incident.title} (edited)` : (saved ?? title))
  const [headline, text] = result ?? [heading, (running ?? incident)?.description ?? describeSize(lab)]
  return (
    <div className="scenario-summary system-introduction">
      <h3 className="headline">{headline}</h3>
      <p>
        <Emphasis text={text} />
      </p>
      {!result && running && <p className="note">{running.watch}</p>}
      <div className="card-buttons">
        {incident && running ? (
          <a className="button small primary" href={`#/${lab.id}?challenge=${incident.key}`}>
            Fix this incident
          </a>
        ) : incident ? (
          <button type="button" className="button small primary" onClick={() => showChallenge(incident.key)}>
            Check your fix
          </button>
        ) : (
          hasFaultButton && <FaultButton lab={lab} />
        )}
        {running?.key !== NEW_SYSTEM && (
          <button type="button" className="button small" onClick={() => choosePreset(lab, NEW_SYSTEM)}>
            Start from scratch
          </button>
        )}
        {result && (
          <button type="button" className="button small" onClick={replayPreset}>
            Watch again
          </button>
        )}
      </div>
    </div>
  )
}
