import type { Anchor, Solution } from '../../../contract/solution.ts'
import { MAX_HEARTBEAT_NODES } from '../model/world.ts'
import type { params } from '../params/index.ts'

const infect: readonly Anchor[] = [['handlePush(): boolean', 'return true']]
const store = 'this.members.set(name, update)'
const alive: readonly Anchor[] = [store, ["case 'alive':", 'return']]
const gone: readonly Anchor[] = [store, ["case 'dead':", 'return']]
const suspect: Anchor = ["case 'suspect':", 'return']
const accuse: readonly Anchor[] = [['suspect(member: string', 'this.deadlines.set']]
const clear: readonly Anchor[] = [['alive(member: string', 'this.deadlines.delete']]
const declare: readonly Anchor[] = [['dead(member: string', 'this.deadlines.set']]

export const solutions: readonly Solution<typeof params>[] = [
  {
    key: 'rumor',
    title: 'Rumor spreading',
    limits: 'It omits the network, anti-entropy and the other stop rules.',
    requires: {
      rumors: [true],
      forwards: [true],
      interest: ['kept', 'counter'],
      response: ['feedback'],
      counts: ['consecutive'],
      antiEntropy: [0],
    },
    preset: 'rumor',
    diagrams: () => ['rumor'],
    anchors: () => ({
      'rumor.begins': infect,
      'rumor.hears': infect,
      'rumor.knew': [['handlePush(): boolean', 'return false']],
      'rumor.tires': [['handleFeedback(', "this.state = 'removed'"]],
    }),
    // The network loses a message, or a node crashes or restarts.
    external: ['rumor.lost', 'rumor.falls', 'rumor.returns'],
  },
  {
    key: 'membership',
    title: 'Membership merge',
    limits: 'It omits SWIM’s probes and suspicion timers, which produce the updates.',
    requires: { watch: ['swim'], forgetAfter: [0] },
    preset: 'death',
    diagrams: () => ['members'],
    anchors: () => ({
      'members.suspects': [store, suspect],
      'members.accuses': ['!overrides(update, known)', suspect],
      'members.refutes': alive,
      'members.renews': alive,
      'members.rejoins': alive,
      'members.confirms': gone,
      'members.condemns': gone,
      'members.drops': gone,
      'members.leaves': gone,
      'members.joins': ['const known =', store],
    }),
  },
  {
    key: 'suspicion',
    title: 'Suspicion timers',
    limits: 'It omits SWIM’s probes, incarnation numbers and the confirmations that shorten a timeout.',
    requires: { watch: ['swim'], suspicion: [true], suspicionStretch: [1], forgetAfter: [0] },
    preset: 'death',
    diagrams: () => ['members'],
    anchors: () => ({
      'members.suspects': accuse,
      'members.refutes': clear,
      'members.renews': clear,
      'members.rejoins': clear,
      'members.joins': clear,
      'members.confirms': ['now >= deadline'],
      'members.condemns': declare,
      'members.drops': declare,
      'members.leaves': declare,
    }),
  },
  {
    key: 'failure-detector',
    title: 'Failure detector',
    limits: 'It omits sending heartbeats, graceful leaves and phi accrual.',
    requires: { watch: ['heartbeat'], declares: ['each'], nodes: { max: MAX_HEARTBEAT_NODES } },
    preset: 'timeline',
    diagrams: () => ['members'],
    anchors: () => ({
      'members.beats': [['heartbeat(member: string', 'this.lastHeartbeat.set'], "return 'alive'"],
      'members.quiets': ['const silence =', "return 'suspect'"],
      'members.expires': ['const silence =', "return 'dead'"],
    }),
    // A member announces that it is leaving.
    external: ['members.leaves'],
  },
]
