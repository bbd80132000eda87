import { Check, Eye, Heart, Pencil, Vote } from 'lucide-react'
import type { ReactNode } from 'react'
import { nodeLetter } from '../../../base/units.ts'
import { readMessage } from '../../../kits/interception.ts'
import { DROPPED, isLost } from '../../../kits/tracing.ts'
import { Link } from '../../../view/scene/Link.tsx'
import { thinMessages } from '../../../view/scene/Messages.tsx'
import { Chip } from '../../../view/scene/Node.tsx'
import { findCrossing } from '../../../view/scene/Partition.tsx'
import { PressableMessages } from '../../../view/scene/PressableMessages.tsx'
import { readRaftMessage } from '../model/interception.ts'
import { traced } from '../model/message-kinds.ts'
import { SLIDER_NODES } from '../params.ts'
import type { ClusterPartProps } from './layout.ts'
import { isLeading } from './roles.ts'

const contents: Readonly<Record<number, ReactNode>> = {
  [traced.heartbeat]: <Heart size={10} fill="currentColor" />,
  [traced.entries]: <Chip icon={Pencil} />,
  [traced.voteRequest]: <Chip icon={Vote} tone="caution" />,
  [traced.vote]: <Chip icon={Check} tone="fine" />,
  [traced.preVoteRequest]: <Chip icon={Vote} tone="caution" />,
  [traced.preVote]: <Chip icon={Check} tone="fine" />,
  [traced.write]: <Chip icon={Pencil} />,
  [traced.read]: <Chip icon={Eye} />,
}

/** Above this many writes per second of playback, a write is a plain dot. */
const MAX_ICON_RATE = 8

interface TrafficProps extends ClusterPartProps {
  readonly speed: number
  readonly isPaused: boolean
  readonly writeRate: number
}

/** The links and the messages on them. A leader's links can be cut, and are dotted across a partition. */
export function Traffic({ cluster, isPaused, layout, speed, writeRate }: TrafficProps) {
  const { nodes, now } = cluster
  const { hasClients, hasLinkHandles, partitions, points, regions } = layout
  const findClients = (node: number) => regions.find(({ members }) => members.includes(node))!.outlet
  const contacted = new Set(cluster.messages.filter(({ from, to }) => from === to).map(({ to }) => to))
  const held = isPaused ? cluster.messages.filter(({ arrivesAt }) => arrivesAt > now) : []
  const messages = [...new Set([...held, ...thinMessages(cluster.messages, speed)])].flatMap((message) => {
    const { arrivesAt, fate, kind, number, sentAt } = message
    const isRequest = message.from === message.to
    if (isRequest && !hasClients) return []
    const from = isRequest ? findClients(message.to) : points[message.from]!
    const to = points[message.to]!
    const isDot = (kind === traced.entries || kind === traced.write) && writeRate * speed > MAX_ICON_RATE
    const content = isDot ? undefined : contents[kind]
    const loss = { isLost: isLost(fate), isDropped: fate === DROPPED, lostAt: findCrossing(from, to, partitions) }
    const hop = Number(kind === traced.vote || kind === traced.preVote)
    const read = isRequest ? undefined : () => readMessage({ read: readRaftMessage }, cluster.messages, message, now)
    return [{ ...loss, key: number, from, to, sentAt, arrivesAt, content, hop, read }]
  })
  const pairs = nodes.flatMap((a) => nodes.filter((b) => b.id > a.id).map((b) => [a, b] as const))
  return (
    <>
      {pairs.map(([a, b]) => {
        const isCut = a.side === b.side && (a.cutTo.includes(b.id) || b.cutTo.includes(a.id))
        const isUsed = isCut || (a.side === b.side && [a, b].some(isLeading))
        const name = `link ${nodeLetter(a.id)}–${nodeLetter(b.id)}`
        const press = { name, act: 'link', args: { from: a.id, to: b.id }, label: isCut ? 'Restore' : 'Cut' }
        return (
          (isUsed || (nodes.length <= SLIDER_NODES && (a.side === b.side || [a, b].some(isLeading)))) && (
            <Link
              key={name}
              from={points[a.id]!}
              to={points[b.id]!}
              state={isCut ? 'cut' : isUsed ? undefined : 'unused'}
              press={isUsed && hasLinkHandles ? press : undefined}
            />
          )
        )
      })}
      {hasClients && [...contacted].map((id) => <Link key={id} from={findClients(id)} to={points[id]!} />)}
      <PressableMessages messages={messages} now={now} speed={speed} />
    </>
  )
}
