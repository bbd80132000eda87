import { expect } from 'vitest'
import { createHeartbeats, evaluateHeartbeats, recordHeartbeat } from '../../../src/engines/gossip/heartbeat.ts'
import {
  ALIVE,
  DEAD,
  encodeBelief,
  incarnationOf,
  memberStates,
  SUSPECT,
  stateOf,
  UNKNOWN,
} from '../../../src/engines/gossip/member.ts'
import { getSwimEdges } from '../../../src/engines/gossip/member-machine.ts'
import { mergeTables } from '../../../src/engines/gossip/merge.ts'
import { clearOutbox, SUSPICION_TIMER } from '../../../src/engines/gossip/outbox.ts'
import { handleTimer } from '../../../src/engines/gossip/protocol.ts'
import {
  createRumor,
  isInfective,
  receiveRumor,
  recordTransmission,
  shouldContactPeers,
} from '../../../src/engines/gossip/rumor.ts'
import { createSwim, viewOf } from '../../../src/engines/gossip/swim.ts'
import { mergeUpdate } from '../../../src/engines/gossip/updates.ts'
import { randomIndexExcept } from '../../../src/engines/rng.ts'
import { gossip } from '../../../src/labs/gossip/lab.ts'
import { getActiveDetector, toRumorConfig } from '../../../src/labs/gossip/model/world.ts'
import type { GossipParams } from '../../../src/labs/gossip/params/index.ts'
import type * as detector from '../../../src/labs/gossip/solution/failure-detector.ts'
import type * as membership from '../../../src/labs/gossip/solution/membership.ts'
import type * as rumor from '../../../src/labs/gossip/solution/rumor.ts'
import type * as suspicion from '../../../src/labs/gossip/solution/suspicion.ts'
import { exp, log } from '../../../src/sim/exact.ts'
import { namedStreams, seededStreams } from '../../../src/sim/random.ts'
import { pick, STEPS, type Trial, testAgainstEngine } from '../differential.ts'

const rumorStates = ['susceptible', 'infective', 'removed']

function compareRumor({ RumorNode }: typeof rumor, { params, random, same, reach }: Trial<GossipParams>): void {
  const config = toRumorConfig(params)
  const ids = [...Array(Math.min(params.nodes, 24)).keys()]
  const engine = createRumor(ids.length)
  const mode = params.way === 'pushPull' ? 'push-pull' : params.way
  const maxDuplicates = params.interest === 'kept' ? Infinity : params.k
  const nodes = ids.map(() => new RumorNode({ mode, fanout: params.fanout, maxDuplicates }))
  const seed = random.bits()
  const [own, engines] = [0, 1].map(() => namedStreams(seededStreams(seed, ['peers']), ['peers']).peers)
  const push = (from: number, to: number): void => {
    const isNew = receiveRumor(engine, to, 0)
    same('new', nodes[to]!.handlePush(), isNew)
    if (random.bernoulli(0.1)) return
    recordTransmission(engine, config, from, isNew, random)
    nodes[from]!.handleFeedback(isNew)
    same('state', nodes[from]!.state, rumorStates[engine.state[from]!])
    reach(isNew ? 'new' : `duplicate, then ${nodes[from]!.state}`)
  }
  same('started', nodes[0]!.handlePush(), receiveRumor(engine, 0, 0))
  for (let step = 0; step < STEPS; step += 1) {
    const id = pick(random, ids)
    const peers = ids.filter((peer) => peer !== id)
    const messages = nodes[id]!.round(peers, () => own!.uniform())
    same('messages', messages.length, shouldContactPeers(engine, config, id) ? config.fanout : 0)
    const pushes = config.way !== 'pull' && isInfective(engine, id)
    if (messages.length === 0) reach('idle')
    for (const { type, to } of messages) {
      same('peer', to, randomIndexExcept(ids.length, id, engines!))
      same('pushes', type === 'push', pushes)
      reach(`${type} in ${mode} mode`)
      if (pushes) push(id, to)
      else {
        same('responds', nodes[to]!.handlePull(), isInfective(engine, to))
        if (isInfective(engine, to)) push(to, id)
      }
    }
  }
}

testAgainstEngine(gossip, 'rumor', {
  compare: compareRumor,
  branches: [
    'new',
    'idle',
    'duplicate, then infective',
    'duplicate, then removed',
    'push in push mode',
    'pull in pull mode',
    'push in push-pull mode',
    'pull in push-pull mode',
  ],
  bugs: [
    ['wasNew ? 0', 'wasNew ? this.duplicates'],
    ['this.duplicates >=', 'this.duplicates >'],
    ["return this.state === 'infective'", "return this.state !== 'susceptible'"],
    ["mode !== 'pull' && ", ''],
  ],
})

const MEMBERS = 6
const encode = (entry: membership.Entry | undefined): number =>
  entry ? encodeBelief(memberStates.indexOf(entry.state), entry.incarnation) : UNKNOWN

function compareMembership({ Membership }: typeof membership, trial: Trial<GossipParams>): void {
  const { params, random, same, reach } = trial
  const swim = createSwim(MEMBERS, 1, params, { log, exp }, random)
  const list = new Membership({ self: '0', remoteDead: params.remoteDead })
  const drawEntry = (name: string): membership.Entry => ({
    state: pick(random, memberStates),
    incarnation: Math.max(0, (list.members.get(name)?.incarnation ?? 0) + random.below(3) - 1),
  })
  for (let now = 0; now < STEPS; now += 1) {
    const member = random.below(MEMBERS)
    const update = drawEntry(`${member}`)
    const before = viewOf(swim, 0, member)
    clearOutbox(swim.out)
    mergeUpdate(swim, params, 0, member, encode(update), 1, now)
    const after = viewOf(swim, 0, member)
    same('changed', list.apply(`${member}`, update), after !== before)
    same('entry', encode(list.members.get(`${member}`)), after)
    if (after === before) reach('ignored')
    else for (const edge of member === 0 ? ['refutes itself'] : getSwimEdges(before, after, false)) reach(edge)
  }
  const toTable = (entries: ReadonlyMap<string, membership.Entry>) =>
    Object.fromEntries([...entries].map(([name, { state, incarnation }]) => [name, { state, version: incarnation }]))
  for (let exchange = 0; exchange < 10; exchange += 1) {
    const names = ['0', '1', '2', `new ${exchange}`]
    const remote = new Map(names.map((name) => [name, drawEntry(name)]))
    const rules = { rule: 'incarnation', remoteDead: params.remoteDead, self: '0' } as const
    const rows = mergeTables(toTable(list.members), toTable(remote), rules)
    list.merge(remote)
    for (const { member, merged, reason } of rows) {
      same('merged entry', encode(list.members.get(member)), encode({ ...merged, incarnation: merged.version }))
      reach(reason)
    }
  }
}

testAgainstEngine(gossip, 'membership', {
  compare: compareMembership,
  branches: [
    ...'joins suspects refutes renews rejoins condemns leaves ignored'.split(' '),
    'refutes itself',
    ...'onlyLocal onlyRemote same higherLocal higherRemote graverLocal graverRemote'.split(' '),
    ...'gone confirmed suspected refuted'.split(' '),
  ],
  bugs: [
    ['update.incarnation > known', 'update.incarnation >= known'],
    ['update.incarnation < known', 'update.incarnation <= known'],
    ['update.incarnation + 1', 'update.incarnation'],
    ['? remoteDead', "? 'dead'"],
  ],
})

function compareSuspicion(
  { SwimDetector }: typeof suspicion,
  { params, random, same, reach }: Trial<GossipParams>,
): void {
  const swim = createSwim(MEMBERS, MEMBERS, params, { log, exp }, random)
  const suspicionTimeout = swim.timeouts[0]!
  const observer = new SwimDetector({ suspicionTimeout })
  const timers: { due: number; about: number; generation: number }[] = []
  let now = 0
  for (let step = 0; step < STEPS; step += 1) {
    now += pick(random, [0, 0, 1, suspicionTimeout - 1, suspicionTimeout])
    while (timers[0] && timers[0].due <= now) {
      const { about, due, generation } = timers.shift()!
      handleTimer(swim, params, SUSPICION_TIMER, 0, about, generation, due, random)
    }
    const member = 1 + random.below(2)
    const before = viewOf(swim, 0, member)
    same('status before', observer.status(`${member}`, now), memberStates[stateOf(before)])
    const state = pick(random, [ALIVE, SUSPECT, SUSPECT, DEAD])
    const report = memberStates[state] as suspicion.Status
    const { out } = swim
    clearOutbox(out)
    mergeUpdate(swim, params, 0, member, encodeBelief(state, incarnationOf(before) + Number(state === ALIVE)), 3, now)
    for (let i = 0; i < out.timers; i += 1)
      if (out.kind[i] === SUSPICION_TIMER)
        timers.push({ due: out.due[i]!, about: out.about[i]!, generation: out.generation[i]! })
    observer[report](`${member}`, now)
    same('status after', observer.status(`${member}`, now), memberStates[stateOf(viewOf(swim, 0, member))])
    reach(`${report} while ${memberStates[stateOf(before)]}`)
  }
}

const statuses = ['alive', 'suspect', 'dead']

testAgainstEngine(gossip, 'suspicion', {
  compare: compareSuspicion,
  branches: statuses.flatMap((report) => statuses.map((status) => `${report} while ${status}`)),
  bugs: [
    ['now >= deadline', 'now > deadline'],
    ['if (this.deadlines.has(member)) return', ''],
    ['this.deadlines.delete(member)', ''],
  ],
})

testAgainstEngine(gossip, 'failure-detector', {
  compare({ FailureDetector }: typeof detector, { params, random, same, reach }: Trial<GossipParams>) {
    expect(getActiveDetector(params)).toBe('heartbeat')
    const { suspectAfter, deadAfter } = params
    const config = { suspectAfter, deadAfter: suspectAfter + deadAfter }
    const engine = createHeartbeats(1, 2)
    const observer = new FailureDetector(params)
    let now = 0
    for (let step = 0; step < STEPS; step += 1) {
      now += pick(random, [0, 0, 1, suspectAfter - 1, suspectAfter, deadAfter])
      const member = random.below(2)
      if (random.bernoulli(0.5)) {
        const sentAt = now - pick(random, [0, 0, suspectAfter])
        if (sentAt < engine.last[member]!) reach('reordered')
        recordHeartbeat(engine, 0, member, sentAt)
        observer.heartbeat(`${member}`, sentAt)
      }
      const verdict = evaluateHeartbeats(engine, config, 0, member, now)
      same('status', observer.status(`${member}`, now), verdict)
      reach(verdict)
    }
  },
  branches: ['unknown', 'alive', 'suspect', 'dead', 'reordered'],
  bugs: [
    ['silence >= suspectAfter)', 'silence > suspectAfter)'],
    ['suspectAfter + deadAfter', 'deadAfter'],
    ['Math.max(last, time)', 'time'],
  ],
})
