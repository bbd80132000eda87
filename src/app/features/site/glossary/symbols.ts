import type { GlossaryTerm } from './glossary-terms.ts'

/** A symbol in the pictures of some labs, and the selector of its elements. */
type PictureSymbol = GlossaryTerm & { readonly selector: string }

/** Where two overlap, the earlier one is explained. */
const symbols: readonly PictureSymbol[] = [
  {
    term: 'Scissors',
    selector: '.scene-handle',
    text: 'Cuts this network link, so that its messages are lost.',
    labs: ['distributed-lock', 'split-brain', 'hierarchical-control', 'push-or-pull'],
  },
  {
    term: 'Heart',
    selector: '.lucide-heart',
    text: 'A heartbeat, with which the holder renews its lock before it expires.',
    labs: ['distributed-lock'],
  },
  {
    term: 'Heart',
    selector: '.lucide-heart',
    text: 'A heartbeat, which tells a follower that its leader is alive.',
    labs: ['split-brain'],
  },
  {
    term: 'Heart',
    selector: '.lucide-heart',
    text: 'A probe, which tests whether its receiver still responds.',
    labs: ['health-checks', 'gossip'],
  },
  {
    term: 'Shield and ≥',
    selector: '.lock-gate .scene-chip',
    text: 'Fencing: the storage accepts only writes whose token is at least this number.',
    labs: ['distributed-lock'],
  },
  {
    term: 'Pencil',
    selector: '.lucide-pencil',
    text: 'A write: a request that changes the stored data.',
    labs: ['distributed-lock', 'split-brain'],
  },
  {
    term: 'Padlock',
    selector: '.lucide-lock, .lucide-lock-open',
    text: 'The lock. The ring around it shows the time left until it expires.',
    labs: ['distributed-lock'],
  },
  {
    term: 'Dots in the breaker',
    selector: '.breaker-evidence',
    text: 'The results of recent calls, which decide when the breaker opens or closes.',
    labs: ['circuit-breaker'],
  },
  {
    term: 'Backend status',
    selector: '[data-object="backend"] p',
    text:
      'The backend is up while it runs, and down when it has stopped. ' +
      'Each square is a worker, which is busy while it handles a call.',
    labs: ['circuit-breaker'],
  },
  {
    term: 'Dashed line',
    selector: 'p:has(> .limiter-limit)',
    text: 'The number of calls that the backend should receive in this period. A burst can add to it.',
    labs: ['rate-limiting'],
  },
  {
    term: 'Scale-up threshold',
    selector: '.scaling-threshold[data-object="upper"] > div > span',
    text: 'The upper mark. The autoscaler adds instances when CPU utilization is above it.',
    labs: ['autoscaling'],
  },
  {
    term: 'Scale-down threshold',
    selector: '.scaling-threshold[data-object="lower"] > div > span',
    text: 'The lower mark. The autoscaler removes instances when CPU utilization is below it.',
    labs: ['autoscaling'],
  },
  {
    term: 'Instance counts',
    selector: '.scaling-fleet > .station > p',
    text: 'A ready instance serves requests. One that is pending or starting cannot serve any yet.',
    labs: ['autoscaling'],
  },
  {
    term: 'Top dot',
    selector: '.health-verdict > b',
    text: 'The pod’s state, which its probes decide. A green dot means that it receives requests.',
    labs: ['health-checks'],
  },
  {
    term: 'Rows of dots',
    selector: '.health-verdict > span',
    text: 'The pod’s latest probe results, newest on the right. Green passed, red failed, and hollow has no result yet.',
    labs: ['health-checks'],
  },
  {
    term: 'n0, n1, …',
    selector: '.gossip-cluster .scene-node',
    text: 'Each circle is a node: one machine in the cluster. It has an envelope while it spreads the rumor.',
    labs: ['gossip'],
  },
  { term: 'Envelope', selector: '.lucide-mail', text: 'A message that carries the rumor.', labs: ['gossip'] },
  {
    term: 'Node counts',
    selector: '.gossip-legend',
    text: 'A spreading node passes the rumor on. One that is done has the rumor, but has stopped sending it.',
    labs: ['gossip'],
  },
]

export const listSymbols = (lab: string): readonly PictureSymbol[] => symbols.filter(({ labs }) => labs.includes(lab))
