import { choice, durationParam, group, numberParam, toggle } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'

const hasRumors = (params: ParamValues): boolean => params['rumors'] === true
const gossips = (params: ParamValues): boolean => hasRumors(params) && params['forwards'] === true
const hasStopRule = (params: ParamValues): boolean => gossips(params) && params['interest'] !== 'kept'

/** Rumor dissemination and stop rule settings. */
export const disseminationParams = group('mechanism', {
  way: choice(
    'push',
    'Gossip mode',
    'Whether nodes send the rumor, request it, or both.',
    {
      push: ['Push', 'Nodes that are spreading the rumor send it to random peers.'],
      pull: ['Pull', 'Every node polls random peers. Peers that are spreading the rumor respond with it.'],
      pushPull: ['Push-pull', 'Every node contacts random peers, and the rumor can travel in either direction.'],
    },
    { as: 'menu', shownWhen: gossips },
  ),
  fanout: numberParam(1, 'nodes', 'Fan-out', 'Number of random peers that a node contacts per round.', {
    min: 1,
    max: 10,
    limits: { max: 1000, reason: 'every message is simulated' },
    shownWhen: gossips,
  }),
  roundPeriod: durationParam(200, 'Round period', 'Time between a node’s gossip rounds.', {
    min: 20,
    max: 60_000,
    step: 10,
    shownWhen: hasRumors,
  }),
  interest: choice(
    'kept',
    'Stop rule',
    'When an informed node stops spreading the rumor.',
    {
      kept: ['Never', 'Nodes never stop. Every node is reached, but the traffic never ends.'],
      counter: ['Counter', 'A node stops after k duplicates or, in Blind mode, after k messages.'],
      coin: ['Coin', 'A node stops with probability 1/k after each duplicate or, in Blind mode, after each message.'],
    },
    { as: 'segments', shownWhen: hasRumors },
  ),
  k: numberParam(
    3,
    '',
    'Repeats before stopping (k)',
    'With Counter, a node stops after k counted messages. With Coin, it stops with probability 1/k ' +
      'after each. Feedback counts only duplicates, and Blind counts all.',
    { min: 1, max: 12, limits: { max: 65_535, reason: 'the duplicate counter has 16 bits' }, shownWhen: hasStopRule },
  ),
  response: choice(
    'feedback',
    'Duplicate detection',
    'Whether the sender learns that a peer already had the rumor.',
    {
      feedback: ['Feedback', 'The receiver replies, and only duplicates count toward the stop rule.'],
      blind: ['Blind', 'There are no replies, so every message counts toward the stop rule.'],
    },
    { as: 'segments', shownWhen: hasStopRule },
  ),
  counts: choice(
    'consecutive',
    'Counter mode',
    'Whether informing a new node resets the duplicate counter.',
    {
      consecutive: ['Consecutive', 'Informing a new node resets the counter.'],
      cumulative: ['Cumulative', 'The counter is never reset.'],
    },
    {
      advanced: true,
      shownWhen: (params: ParamValues) =>
        hasStopRule(params) && params['interest'] === 'counter' && params['response'] === 'feedback',
    },
  ),
  antiEntropy: durationParam(
    0,
    'Anti-entropy interval',
    'How often each node syncs its full state with a random peer, ' +
      'which repairs nodes that the rumor missed. 0 disables it.',
    { valueNames: { 0: 'Off' }, min: 0, max: 3_600_000, step: 100, advanced: true, shownWhen: hasRumors },
  ),
  clocks: choice(
    'together',
    'Round timing',
    'Whether all nodes begin their round at the same instant.',
    {
      together: ['Synchronized', 'All nodes start each round together, as the theory assumes.'],
      own: ['Independent', 'Each node runs its own timer, as in real systems.'],
    },
    { advanced: true, shownWhen: hasRumors },
  ),
  forwards: toggle(
    true,
    'Forward rumors',
    'Whether nodes pass a rumor on. If not, its source sends it to every node once, which is called direct mail.',
    { advanced: true, shownWhen: hasRumors },
  ),
})
