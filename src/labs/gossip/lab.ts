import { defineLab } from '../../lab/lab.ts'
import { withSeat } from '../../world/design/seat.ts'
import { acts } from './acts.ts'
import { book } from './book.ts'
import { caption } from './caption.ts'
import { challenges } from './challenges.ts'
import { charts, scores } from './charts.ts'
import { diagrams } from './diagrams.ts'
import { evidence, sinceThen, tells } from './evidence.ts'
import { imports } from './imports.ts'
import { invariants } from './invariants.ts'
import { params } from './params.ts'
import { presets } from './presets.ts'
import { probes } from './probes.ts'
import { model } from './run/model.ts'
import { seat } from './seat.ts'
import { gossipTakeHome } from './take-home.ts'
import { gossipTheory } from './theory.ts'
import { tour, tries } from './tour.ts'
import { views } from './views.ts'
import { warnings } from './warnings.ts'

const lab = defineLab({
  id: 'gossip',
  number: 6,
  title: 'Gossip membership',
  question: 'How does everyone learn something when nobody is in charge?',
  semantics: 5,
  params,
  acts,
  model,
  book,
  diagrams,
  views,
  probes,
  charts,
  scores,
  firstSweep: { param: 'fanout' },
  dials: ['latency', 'loss'],
  every: 50,
  caption,
  evidence,
  sinceThen,
  presets,
  tour,
  tries,
  warnings,
  challenges,
  invariants,
  theory: gossipTheory,
  imports,
  takeHome: gossipTakeHome,
  leavesOut: [
    'One rumor spreads at a time; a new one takes the place of the one before.',
    'A node keeps at most 128 changes that not all know, 40 among 10,000 nodes: it cannot bury a larger side.',
    'Messages have no size. Full exchanges and probes by TCP take one latency and lose nothing by chance.',
    'A restarted node knows the members that everybody knows, and asks one of them for the rest.',
    'Dead members and those that left are forgotten after the same time; Serf keeps a list of its own for each.',
    'The network has one latency for all pairs of nodes; only a slow node differs.',
    'No curve is expected of pull and push-pull with loss of interest, with anti-entropy, or across a cut.',
    'Heartbeats are datagrams between 48 nodes at most. Akka and Cassandra send theirs by TCP, which a cut of one way ends.',
  ],
  tells,
})

/** Rumors and membership by gossip. */
export const gossip = withSeat(lab, seat)
