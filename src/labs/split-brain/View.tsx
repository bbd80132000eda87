import type { Tone } from '../../machine/part.ts'
import { letter, number } from '../../units.ts'
import { Legend } from '../../view/Legend.tsx'
import type { OwnViewProps } from '../../view/own-view.ts'
import { Lane } from '../../view/system/Lane.tsx'
import { PartitionMap } from '../../view/system/PartitionMap.tsx'
import { between, FASTEST, type Travel, travelAt } from '../../view/system/travel.ts'
import { useStill } from '../../view/system/use-still.ts'
import { WithMachine } from '../../view/WithMachine.tsx'
import type { NodePicture, Picture, SidePicture } from './picture.ts'
import './view.css'

const roles: Readonly<Record<NodePicture['role'], readonly [words: string, tone: Tone]>> = {
  follower: ['follows', 'idle'],
  'follower.following': ['follows', 'idle'],
  'follower.leaderless': ['no leader', 'idle'],
  asking: ['asking', 'caution'],
  candidate: ['candidate', 'caution'],
  leader: ['leads', 'fine'],
  'leader.confirmed': ['leads', 'fine'],
  'leader.unheard': ['still leads', 'failed'],
  down: ['down', 'failed'],
}
const roleOf = ({ leader, role }: NodePicture) =>
  role === 'follower.following' ? `follows ${letter(leader)}` : roles[role][0]

/** How long a log is. A leader that no majority answers also says how much of it waits for copies. */
const lengthOf = ({ commit, last, role }: NodePicture): string =>
  `log ${number(last)}${role === 'leader.unheard' && last > commit ? `, ${number(last - commit)} unconfirmed` : ''}`

/** The partition map, the logs, or what resolvers would do. */
export default function View({ data, diagram, onAct, params, speed, view }: OwnViewProps) {
  const picture = data as Picture
  const still = useStill() || speed > FASTEST
  if (view === 'logs') return <Logs {...picture} />
  if (view === 'resolvers') return <Resolvers {...picture} />
  const travel = travelAt(speed, Number(params['writeRate']))
  const deciding: Tone = picture.sides.filter(({ decides }) => decides).length > 1 ? 'caution' : 'fine'
  const grounds = picture.sides.map((side) => ({
    ...side,
    tone: side.decides ? deciding : ('failed' as const),
    content: <Side {...picture} {...side} passages={still ? [] : side.passages} travel={travel} />,
  }))
  const nodes = picture.nodes.map((node) => ({
    ...node,
    tone: roles[node.role][1],
    down: node.role === 'down',
    content: (
      <>
        {roleOf(node)} <span className="brain-term">term {node.term}</span>
        <Log {...node} />
        <span className="brain-length">{lengthOf(node)}</span>
      </>
    ),
  }))
  // Messages are slowed down until the eye can follow them.
  const messages = picture.messages.flatMap(({ arrivesAt, from, kind, number: key, sentAt, to }) => {
    const gone = (picture.now - sentAt) / Math.max(arrivesAt - sentAt, travel.crossing / 3)
    return still || gone > 1 ? [] : [{ key, from, to, gone, tone: kind ? 'caution' : 'plain' } as const]
  })
  return (
    <WithMachine className="brain-view" machine={diagram('roles', 'LR')}>
      <PartitionMap grounds={grounds} nodes={nodes} messages={messages} onAct={onAct} />
    </WithMachine>
  )
}

/** What a side may do, and what its users got lately. */
function Side({ decides, nodes, now, passages, recent, running, travel }: Picture & SidePicture & { travel: Travel }) {
  const { back, there } = between(passages, now, travel)
  const counts = Object.entries(recent).flatMap(([outcome, count]) => (count > 0 ? [`${count} ${outcome}`] : []))
  return (
    <>
      <div className="brain-side">
        <b>{`${running.length} of ${nodes.length}: may ${decides ? '' : 'not '}decide`}</b>
        {counts.length > 0 && <span>last 5 s: {counts.join(' · ')}</span>}
      </div>
      <div className="brain-users">
        <Lane signs={there}>users</Lane>
        <Lane signs={back} way="back" idle={!decides} />
      </div>
    </>
  )
}

function Log({ entries, last, terms = false }: NodePicture & { readonly terms?: boolean }) {
  const open = entries.filter(({ state }) => state === 'open').length
  return (
    <span className="brain-log" role="img" aria-label={`${open} of the last ${entries.length} entries unconfirmed`}>
      {entries.toReversed().map(({ index, state, term }) => (
        <i key={last - index} className="brain-entry" data-entry={state} data-even={term % 2 === 0}>
          {terms && term}
        </i>
      ))}
    </span>
  )
}

const meanings = { confirmed: 'confirmed', open: 'not confirmed', risk: 'confirmed, but the newest leader lacks it' }

/** Pixels from one entry to the next. */
const CELL = 24

/** Entries of one number stand in one column, unless a log is too far behind for that. */
function Logs({ nodes }: Picture) {
  const longest = Math.max(...nodes.map(({ last }) => last))
  const sign = (state: string) => <i className="brain-entry" data-entry={state} />
  return (
    <div className="brain-table">
      <table>
        <tbody>
          {nodes.map((node) => (
            <tr key={node.id}>
              <th scope="row">{`${letter(node.id)} ${roleOf(node)}`}</th>
              <td style={{ paddingRight: `min(${CELL * (longest - node.last)}px, 35cqw)` }}>
                <Log {...node} terms />
              </td>
              <td>up to {number(node.last)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <Legend
        signs={Object.entries(meanings).map(([state, text]) => [sign(state), text])}
        note="Cells show their term."
      />
    </div>
  )
}

function Resolvers({ kept }: Picture) {
  return (
    <div className="brain-table">
      <table>
        <caption>
          Who would go on? The resolvers of Akka act once the sides have been stable for 20 s. All of them also stop
          both ends of a cut link.
        </caption>
        <tbody>
          {kept.map(({ name, nodes, rule }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{nodes.map(letter).join(' ') || 'nobody'}</td>
              <td>{rule}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
