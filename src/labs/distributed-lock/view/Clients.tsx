import { Heart, Lock, LockOpen } from 'lucide-react'
import type { Tone } from '../../../machine/part.ts'
import { between } from '../../../view/scene/geometry.ts'
import { Link } from '../../../view/scene/Link.tsx'
import { Chip, Node } from '../../../view/scene/Node.tsx'
import { Place } from '../../../view/scene/Scene.tsx'
import type { ClientData } from './data/system.ts'
import type { LockPartProps } from './layout.ts'

const looks: Readonly<Record<ClientData['status'], readonly [words: string, tone: Tone]>> = {
  idle: ['idle', 'idle'],
  asking: ['acquiring', 'caution'],
  waiting: ['waiting', 'caution'],
  granted: ['granted', 'caution'],
  holding: ['holding', 'fine'],
  stale: ['stale holder', 'suspect'],
  lost: ['lost the lock', 'failed'],
  down: ['crashed', 'failed'],
}

export const describeClient = ({ isPaused, status }: ClientData): string =>
  isPaused && status !== 'down' ? `paused${status === 'stale' ? ', stale' : ''}` : looks[status][0]

/** The least width in pixels of a link to the storage. Narrower ones merge into a vertical line through its labels. */
const MIN_STORAGE_LINK = 20

/** A client's links to the lock service and the storage. Its late message stays on the first. */
function Links({ index, layout, system }: LockPartProps & { readonly index: number }) {
  const { gate, hasHandles, hasLabels, isWide, labelWidth, servers } = layout
  const { clients, holder, isOrphaned, leases } = system
  const { hasLock, isCut, number } = clients[index]!
  const at = layout.clients[index]!
  const late = system.late?.sender === number ? system.late : undefined
  if (!(late || hasLabels || hasLock || isCut || holder === number)) return null
  const middle = servers.length >> 1
  const [x, y] = between(servers[middle]!, at, 0.55)
  const canCut =
    !late && (hasHandles || (hasLabels && number === (clients.find((each) => each.isCut)?.number ?? holder)))
  const cut = isCut ? { act: 'heal', label: 'Restore' } : { act: 'cut', args: { client: number }, label: 'Cut' }
  const tone = late || isOrphaned ? 'failed' : 'fine'
  return (
    <>
      {servers.map((server, nth) => (
        <Link
          key={server.join()}
          from={server}
          to={at}
          state={isCut ? 'cut' : undefined}
          tone={late || leases[nth]!.client === number ? tone : undefined}
          press={canCut && nth === middle ? { ...cut, name: `link of client ${number}` } : undefined}
        />
      ))}
      {gate[0] - at[0] - labelWidth >= MIN_STORAGE_LINK && (
        <Link from={[at[0] + labelWidth, at[1]]} to={gate} state={hasLock ? undefined : 'unused'} />
      )}
      {late && (
        <Place box={[x - 50, y - 10, 100]} className="lock-late" object="late-message">
          <Chip icon={late.isRelease ? LockOpen : Heart} tone="failed">
            late {isWide && (late.isRelease ? 'release' : 'heartbeat')}
          </Chip>
        </Place>
      )}
    </>
  )
}

/** The clients and their links. A client carries a lock for as long as it thinks that it holds one. */
export function Clients({ layout, system }: LockPartProps) {
  const { hasLabels } = layout
  return system.clients.map((client, index) => {
    const { hasLock, isPaused, number, status, token } = client
    return (
      <div key={number}>
        <Links index={index} layout={layout} system={system} />
        <Node
          kind="client"
          at={layout.clients[index]!}
          size={layout.clientSize}
          name={`Client ${number}`}
          label={hasLabels ? 'right' : 'none'}
          note={
            status === 'holding' && system.lockCount > 1 ? `holds lock ${client.resource + 1}` : describeClient(client)
          }
          tone={isPaused && status !== 'down' ? 'suspect' : looks[status][1]}
          state={status === 'down' ? 'down' : isPaused ? 'paused' : hasLock ? 'active' : undefined}
          object={`clients client-${number}`}
          press={{ act: 'pause', args: { client: number }, label: 'Pause', object: `client-${number}` }}
          badge={
            hasLock && (
              <Chip tone={status === 'stale' ? 'failed' : 'fine'}>
                <Lock /> {system.isFenced && token}
              </Chip>
            )
          }
        >
          {hasLabels ? undefined : number}
        </Node>
      </div>
    )
  })
}
