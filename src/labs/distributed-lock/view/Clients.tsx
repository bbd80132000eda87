import { Lock } from 'lucide-react'
import type { Tone } from '../../../machine/part.ts'
import { Link } from '../../../view/scene/Link.tsx'
import { Chip, Node } from '../../../view/scene/Node.tsx'
import type { ClientData } from './data/system.ts'
import type { LockPartProps } from './layout.ts'

const looks: Readonly<Record<ClientData['status'], readonly [words: string, tone: Tone]>> = {
  idle: ['idle', 'idle'],
  asking: ['acquiring', 'plain'],
  waiting: ['waiting', 'caution'],
  holding: ['holding', 'fine'],
  stale: ['stale holder', 'suspect'],
  lost: ['lost the lock', 'failed'],
  down: ['down', 'failed'],
}

export const describeClient = ({ isPaused, status }: ClientData): string =>
  isPaused && status !== 'down' ? `paused${status === 'stale' ? ', stale' : ''}` : looks[status][0]

/** The clients and their links. A client carries a lock for as long as it thinks that it holds one. */
export function Clients({ layout, system }: LockPartProps) {
  const { hasLabels, servers } = layout
  return system.clients.map((client, index) => {
    const { isCut, isPaused, number, status, token } = client
    const at = layout.clients[index]!
    const name = `Client ${number}`
    const args = { client: number }
    const hasLock = status === 'holding' || status === 'stale'
    const isLinked = hasLabels || hasLock || isCut || system.holder === number
    const canCut =
      layout.hasHandles ||
      (hasLabels && number === (system.clients.find((each) => each.isCut)?.number ?? system.holder))
    const cut = isCut ? { act: 'heal', label: 'Heal' } : { act: 'cut', args, label: 'Cut' }
    return (
      <div key={number}>
        {isLinked &&
          servers.map((server, nth) => (
            <Link
              key={server.join()}
              from={server}
              to={at}
              state={isCut ? 'cut' : undefined}
              tone={system.leases[nth]!.client !== number ? undefined : system.isOrphaned ? 'failed' : 'fine'}
              press={canCut && nth === servers.length >> 1 ? { ...cut, name: `link of client ${number}` } : undefined}
            />
          ))}
        {isLinked && (
          <Link from={[at[0] + layout.labelWidth, at[1]]} to={layout.gate} state={hasLock ? undefined : 'unused'} />
        )}
        <Node
          kind="client"
          at={at}
          size={layout.clientSize}
          name={name}
          label={hasLabels ? 'right' : 'none'}
          note={
            status === 'holding' && system.lockCount > 1 ? `holding ${client.resource + 1}` : describeClient(client)
          }
          tone={isPaused && status !== 'down' ? 'suspect' : looks[status][1]}
          state={status === 'down' ? 'down' : isPaused ? 'paused' : hasLock ? 'active' : undefined}
          object={`clients client-${number}`}
          press={{ act: 'pause', args, label: 'Pause', object: `client-${number}` }}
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
