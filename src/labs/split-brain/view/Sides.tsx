import { Check, Eye, Hourglass, X } from 'lucide-react'
import { Chip, Node } from '../../../view/scene/Node.tsx'
import { Place } from '../../../view/scene/Scene.tsx'
import type { SideViewData } from './data.ts'
import type { ClusterPartProps } from './layout.ts'
import { isLeading } from './roles.ts'

const responses = {
  decided: <Chip icon={Check} tone="fine" />,
  fresh: <Chip icon={Eye} tone="fine" />,
  stale: (
    <Chip tone="failed">
      <Eye />
      <X />
    </Chip>
  ),
  refused: <Chip icon={X} tone="failed" />,
  unanswered: <Chip icon={Hourglass} tone="failed" />,
  queued: <Chip icon={Hourglass} tone="caution" />,
}

const severities = [
  [['stale'], 'stale'],
  [['unanswered', 'refused'], 'failed'],
  [['queued'], 'queued'],
] as const

/** Names the most serious outcome among a side's latest responses. */
function describeOutcomes({ responses: latest }: SideViewData): string {
  for (const [kinds, words] of severities) {
    const { length } = latest.filter(({ outcome }) => kinds.some((kind) => kind === outcome))
    if (length > 0) return `${length} of ${latest.length} ${words}`
  }
  return latest.length > 0 ? `last ${latest.length} served` : ''
}

/** The ground of each side, with its quorum above and its clients' latest responses below. */
export function Sides({ cluster: { nodes }, layout: { hasClients, height, regions } }: ClusterPartProps) {
  const committing = regions.filter(
    ({ canCommit, members }) => canCommit && members.some((id) => isLeading(nodes[id]!)),
  )
  return regions.map((region) => {
    const { canCommit, left, members, quorum, running, side, width } = region
    const isSplit = committing.length > 1
    const isTimingOut = region.responses[0]?.outcome === 'unanswered'
    const tone = isSplit ? 'failed' : committing.includes(region) && !isTimingOut ? 'fine' : 'caution'
    const style = { left, width, height: height - 6 }
    if (members.length === 0)
      return (
        <div key={side} className="brain-side" data-side={side} style={style}>
          Drag here
        </div>
      )
    return (
      <div key={side}>
        <div className="brain-side" data-side={side} data-tone={tone} style={style}>
          <p data-object="quorum">
            {running.length} of {nodes.length}
            {canCommit ? ': has quorum' : running.length < quorum ? ': no quorum' : ' up, quorum lost'}
            <span role="img" aria-label={`Quorum: ${quorum}`} data-hint={`Quorum: ${quorum}`}>
              {nodes.slice(0, Math.max(quorum, running.length)).map(({ id }) => (
                <i key={id} data-filled={id < running.length} data-last={id + 1 === quorum} />
              ))}
            </span>
          </p>
        </div>
        {hasClients && (
          <>
            <Node kind="client" at={region.clients} size={28} name="Clients" label="none" />
            <Place box={[left + 39, height - 42, width - 42]} className="brain-responses">
              <p>
                <b className="scene-name">Clients</b> <span>{describeOutcomes(region)}</span>
              </p>
              <div aria-hidden>
                {region.responses.map(({ nth, outcome }) => (
                  <span key={`${outcome} ${nth}`}>{responses[outcome]}</span>
                ))}
              </div>
            </Place>
          </>
        )}
      </div>
    )
  })
}
