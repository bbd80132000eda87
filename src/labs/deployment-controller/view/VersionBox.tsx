import { formatCount, formatQuantity } from '../../../base/units.ts'
import { ServiceBox } from '../../../view/system/Boxes.tsx'
import { InstanceTiles } from '../../../view/system/Tiles.tsx'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import type { SystemData } from './data.ts'

interface VersionBoxProps {
  readonly system: SystemData
  readonly pods: SystemData['versions'][number]
  /** Omits the latest responses. */
  readonly compact: boolean
}

/** More tiles than this do not fit in the box. */
const MAX_TILES = 20

/** Draws a version's pods and its true error rate. Ready pods of a faulty version are crossed. */
export function VersionBox({ system, pods, compact }: VersionBoxProps) {
  const { answers: responses, isRolledBack, replicas } = system
  const { available, badGateway, desired, errors, isFaulty, overload, present, share, version } = pods
  const isUnused = available > 0 || (version === 2 && isRolledBack)
  const tone =
    share === 0 ? (isUnused ? 'caution' : 'idle') : badGateway > 0 || overload > 0 || isFaulty ? 'failed' : 'fine'
  const status =
    badGateway > 0
      ? `502: ${formatQuantity(badGateway, 'share')}`
      : overload > 0
        ? 'overloaded'
        : `${formatQuantity(errors, 'share')} fail`
  const ready = formatCount(available, share === 0 && available > 0 ? 'idle pods' : 'ready pods')
  const verdict = isFaulty ? 'faulty, rolled back' : 'healthy, yet rolled back'
  const tiles = (
    <InstanceTiles
      max={MAX_TILES}
      groups={[
        [isFaulty ? 'fails' : 'works', available],
        ['starts', desired - available],
        ['leaves', present - desired],
        ['gone', Math.max(0, replicas - present)],
      ]}
    />
  )
  return (
    <ServiceBox
      title={`Version ${version}`}
      state={[tone, status]}
      note={version === 2 && isRolledBack ? verdict : ready}
      object={`version${version}`}
    >
      {tiles}
      <Press name={`Version ${version}`} act="kill" args={{ pods: 1, version }} label="Kill a pod" quiet />
      {!compact && version === 2 && responses.length > 0 && (
        <div
          className="release-answers"
          data-hint={`Last ${responses.length} responses: ${responses.filter(Boolean).length} failed`}
        >
          {[...responses.entries()].map(([index, failed]) => (
            <ToneShape key={index} tone={failed ? 'failed' : 'fine'} />
          ))}
        </div>
      )}
    </ServiceBox>
  )
}
