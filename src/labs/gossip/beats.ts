import { formatCount } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Standing } from '../../contract/beats.ts'
import { memberStates } from '../../engines/gossip/member.ts'
import { partRegistry } from './diagrams/parts.ts'
import { type GossipWorld, NEVER } from './model/world.ts'
import type { params } from './params/index.ts'

type Run = Instant<typeof params, GossipWorld>

const { members, merge, rumor } = partRegistry.parts
const { onEvent, onState } = createBeatRules<typeof params, GossipWorld>()

const { condemns, confirms, convicts, drops, expires, quiets, suspects } = members

const isDown = ({ world }: Run, node: number): boolean => world.stats.downAt[node] !== NEVER
const countMissing = ({ world }: Run): number =>
  world.number > 0 && world.complete === NEVER ? world.replicas.up - world.rumor.informed : 0
const hasStopped = ({ world }: Run): boolean => world.rumor.infective === 0 && world.inFlight === 0
const isLostBy = ({ before, world }: Run, fault: 'loss' | 'partition'): boolean =>
  (world.lostBy[fault] ?? 0) > (world.number === before.number ? (before.lostBy[fault] ?? 0) : 0)

/** A right verdict is the mechanism's response, and a wrong one is harm. */
const onVerdict = (isRight: boolean) =>
  onEvent(
    [confirms, condemns, drops, expires, convicts],
    { key: 'declared', role: isRight ? 'response' : 'harm', row: 'signal' },
    ({ member, observer }, run) =>
      isDown(run, member) === isRight && [
        isRight ? `Node n${member} was declared dead.` : 'A running node was declared dead.',
        `Node n${member} was not heard from in time, so n${observer} marks it **dead**. ` +
          (isRight ? 'That is correct: it is down.' : 'In fact it is running, but silence looks like a crash.'),
        `n${member}`,
      ],
  )

function standing(run: Run): Standing {
  const { detector, number, replicas, rumor: spread, stats } = run.world
  const [alive = 0] = stats.stateCounts
  const reach =
    number > 0
      ? ` The newest rumor has reached ${spread.informed} of ${formatCount(replicas.up, 'running nodes')}` +
        `${countMissing(run) > 0 && !hasStopped(run) ? ' so far' : ''}.`
      : ''
  const say = (tone: Standing[0], title: string, text: string): Standing => [tone, title, text + reach]
  if (replicas.partitioned)
    return say(
      'failed',
      'The network is still split.',
      'The network is still **split**, so news stays on its own side.',
    )
  if (detector !== 'off' && stats.unknown.length > 0)
    return say(
      'caution',
      'The crash is not known everywhere.',
      `${stats.undetected.length > 0 ? '**No node** has' : '**Not every node** has'} declared the stopped node dead yet.`,
    )
  if (detector !== 'off' && alive < replicas.up && !isDown(run, stats.observer))
    return say(
      'caution',
      'Some views are wrong.',
      `${run.params.loss > 0 ? 'With messages being lost,' : 'Node'} n` +
        `${stats.observer} does **not count every running node** as alive.`,
    )
  if (run.params.loss > 0)
    return say(
      'caution',
      'Messages are still being lost.',
      'The network still **loses messages**, which slows the spread of news.',
    )
  const knowsLosses = detector !== 'off' && replicas.up < replicas.nodes.used
  if (countMissing(run) > 0)
    return hasStopped(run)
      ? say('caution', 'The rumor missed some nodes.', 'No node is spreading the rumor any more.')
      : say(
          'idle',
          'Gossip goes on.',
          knowsLosses
            ? 'The remaining nodes all **know who is down**, and keep spreading news.'
            : 'The running nodes can reach each other, and keep **spreading news**.',
        )
  if (replicas.up < replicas.nodes.used)
    return say(
      'fine',
      'The other nodes carry on.',
      detector === 'off'
        ? 'The remaining nodes **carry on**.'
        : 'The remaining nodes all **know who is down**, and carry on.',
    )
  return say('fine', 'The cluster is in step.', 'Every node is **running and reachable**.')
}

export const beats: LabBeats<typeof params, GossipWorld> = {
  buttons: {
    crash: [
      'crashed a node',
      'a node crashed',
      'Nobody tells the other nodes, so they must find out for themselves.',
      'crashed',
    ],
    restart: ['restarted the node', 'the node restarted', 'It has forgotten what it knew, and must rejoin.', 'cluster'],
    partition: [
      'split the network',
      'the network split',
      'In this partition, nodes reach only those on their own side.',
      'partition',
    ],
    heal: ['healed the network', 'the network healed', 'Messages can pass between the two sides again.', 'cluster'],
    join: ['added a node', 'a node joined', 'The others must learn of it from each other.', 'cluster'],
    leave: ['made a node leave', 'a node left', 'Unlike a crashed node, it announces that before it stops.', 'cluster'],
    slow: ['slowed a node', 'a node slowed down', 'It still runs, but handles its messages late.', 'cluster'],
  },
  targets: {
    crash: ['node', (node) => [`crashed node n${node}`, `node n${node} crashed`, `n${node}`]],
    restart: ['node', (node) => [`restarted node n${node}`, `node n${node} restarted`, `n${node}`]],
  },
  settings: {
    rumorRate: ['A rumor is a piece of news that every node should learn.', 'cluster'],
    loss: ['That share of the messages between nodes never arrives.', 'cluster'],
    fanout: ['A node contacts that many random peers in each round.', 'cluster'],
    k: ['The higher it is, the longer nodes keep repeating a rumor.', 'cluster'],
    roundPeriod: ['Each node passes on its news that often.', 'cluster'],
    probeInterval: ['Each node checks on one of its peers that often.', 'cluster'],
    suspicionMultiplier: ['That scales how long a silent node has before it counts as dead.', 'cluster'],
  },
  mechanism: {
    object: 'cluster',
    purpose: () => [
      'Nodes keep each other informed.',
      'In **gossip**, nodes exchange news with a few random peers, round after round. No node is in charge, so news takes time.',
    ],
    rules: [
      onVerdict(true),
      onVerdict(false),
      onEvent(
        [rumor.lost],
        { role: 'harm' },
        (_, run) =>
          isLostBy(run, 'partition') && [
            'A rumor could not cross.',
            'Nodes pass news, called a rumor, to random peers. The partition **blocks** every message meant for the other side.',
          ],
      ),
      onEvent(
        [rumor.lost],
        { key: 'lost', role: 'harm' },
        (_, run) =>
          isLostBy(run, 'loss') && [
            'Messages were lost.',
            'Nodes pass news, called a rumor, to random peers. One such message was **lost**, and its sender does not know.',
          ],
      ),
      onEvent([members.rejoins, members.beats], { role: 'recovery', row: 'signal' }, ({ member, observer }) => [
        `Node n${member} counts as alive again.`,
        `Fresh news from n${member} reached n${observer}, which marks it **alive** again. ` +
          'Newer information replaces the old verdict.',
        `n${member}`,
      ]),
      onEvent([suspects, quiets], { key: 'suspected', role: 'response', row: 'signal' }, ({ member, observer }) => [
        `Node n${member} came under suspicion.`,
        `Nodes check on each other, and n${member} was not heard from. ` +
          `So n${observer} **suspects** it, but gives it time to prove that it is alive.`,
        `n${member}`,
      ]),
      onState(
        { role: 'harm' },
        (run) =>
          countMissing(run) > 0 &&
          hasStopped(run) &&
          run.since(rumor.tires) > 0 && [
            'A rumor died out early.',
            'Nodes repeat a rumor only for a while. ' +
              `All have stopped, so this one **missed ${formatCount(countMissing(run), 'nodes')}**.`,
          ],
      ),
      onEvent(
        [rumor.begins],
        { role: 'harm' },
        (_, { world }) =>
          world.isOvertaking && [
            'A new rumor overtook the last.',
            'A new rumor began and **replaced** the previous one, which had not reached every node yet.',
          ],
      ),
      onEvent([members.refutes], { after: 'suspected', role: 'response', row: 'signal' }, ({ member }) => [
        'A suspected node spoke up.',
        `Node n${member} announced that it is alive. That **refutes** the suspicion, so it stays a member of the cluster.`,
        `n${member}`,
      ]),
      onEvent(
        [rumor.hears],
        { after: 'lost', role: 'response' },
        (_, run) =>
          countMissing(run) === 0 &&
          isLostBy(run, 'loss') && [
            'A rumor got through anyway.',
            'The rumor **reached every running node** despite the losses. ' +
              'Many nodes pass it on, so another message makes up for a lost one.',
          ],
      ),
      onEvent(
        [merge.updates],
        { after: 'declared', role: 'response', row: 'signal', isDetail: true },
        ({ member, state }) =>
          memberStates[state] === 'dead' && [
            'The verdict spread.',
            `A peer’s report that n${member} is dead **updates** another node’s list of members. ` +
              'So the verdict spreads, without every node having to check.',
          ],
      ),
      onEvent(
        [merge.updates],
        { role: 'response', row: 'signal', isDetail: true },
        ({ member, state, version }, run) =>
          memberStates[state] === 'alive' &&
          run.follows('declared') && [
            'The newer entry won.',
            `A peer reports n${member} as alive, at version ${version}. ` +
              'When nodes merge their lists of members, the **higher version wins**.',
          ],
      ),
    ],
    standing,
  },
}
