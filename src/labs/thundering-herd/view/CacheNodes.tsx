import { FileText, Lock, LockOpen, X } from 'lucide-react'
import { formatRoundedDuration } from '../../../base/units.ts'
import { Chip, Node } from '../../../view/scene/Node.tsx'
import type { Point } from '../../../view/system/LaneMarkers.tsx'
import type { CacheViewProps } from './data.ts'

interface Props extends CacheViewProps {
  readonly at: Point
  readonly size: number
}

const entryTones = { fresh: 'fine', stale: 'caution', absent: 'failed' } as const

/** The watched entry: a value inside a ring that runs down with its TTL, or an empty outline. */
export function CacheNode({ at, size, system: { freshness, name, state, time, value } }: Props) {
  return (
    <Node
      at={at}
      size={size}
      name={name}
      note={size < 60 ? state : time}
      tone={entryTones[state as keyof typeof entryTones]}
      state={state === 'absent' ? 'pending' : undefined}
      ring={{ fraction: freshness, tone: 'fine' }}
      press={{ object: 'value', act: 'expire', label: 'Expire' }}
      object="cache value"
    >
      {state !== 'absent' && <FileText size={size / 2} />}
      <span className={size < 60 ? 'unseen' : 'herd-version'}>{value}</span>
    </Node>
  )
}

const lockTones = { free: 'plain', held: 'fine', crashed: 'failed' } as const

/** The lock on the way to the database. After its holder's crash, a ring shows how long it still blocks the readers. */
export function LockNode({ at, size, system: { lock = 'free', lockLeft, lockTtl, locks } }: Props) {
  const Icon = lock === 'free' ? LockOpen : Lock
  const isStuck = lock === 'crashed'
  return (
    <Node
      at={at}
      size={size}
      kind="peer"
      name={locks > 1 ? `${locks} locks` : 'Lock'}
      label="below"
      note={isStuck ? `${formatRoundedDuration(lockLeft)} left` : locks > 1 ? size > 30 && '1 per server' : lock}
      tone={lockTones[lock]}
      state={lock === 'free' ? undefined : 'active'}
      ring={isStuck ? { fraction: lockLeft / lockTtl, tone: 'failed' } : undefined}
      badge={
        isStuck && (
          <Chip tone="failed">
            <X />
          </Chip>
        )
      }
      press={{ act: 'kill', label: 'Kill the refresher' }}
      object="lock"
    >
      <Icon size={size / 2} />
    </Node>
  )
}
