import { choice, durationParam, group, numberParam, when } from '../../contract/declare.ts'
import { networkParams } from '../../contract/network-params.ts'
import { defineParams, type Values } from '../../contract/param.ts'

const tickets = when('shared', 'tickets')
const price = when('shared', 'price')
const gossips = when('shared', 'tickets', 'likes', 'basket')

const load = group('load', {
  shared: choice(
    'tickets',
    'Shared data',
    'The type of data that the shops replicate.',
    {
      tickets: ['Tickets', 'A limited stock that must not be oversold.'],
      likes: ['Likes', 'A grow-only count whose updates can be applied in any order.'],
      basket: ['Basket', 'A set of up to twelve items that shops add and remove.'],
      price: ['Price', 'A single value replicated on three shops. 10% of operations are writes.'],
    },
    { as: 'menu', restarts: true },
  ),
  rate: numberParam(10, '/s', 'Request rate', 'Sales, likes, updates or reads per second across all shops.', {
    min: 0,
    max: 50,
  }),
  busier: numberParam(1, 'x', 'Demand skew', 'The demand at shop A as a multiple of the demand at the last shop.', {
    min: 1,
    max: 8,
    restarts: true,
  }),
  stock: numberParam(60, '', 'Tickets', 'The total number of tickets for sale.', {
    min: 1,
    max: 1000,
    scale: 'log',
    advanced: true,
    restarts: true,
    shownWhen: tickets,
  }),
  saleEvery: durationParam(
    0,
    'Sale duration',
    'After this long, a new sale starts with a full stock and all counts at zero. With 0, there is only one sale.',
    {
      valueNames: { 0: 'Unlimited' },
      min: 0,
      max: 600_000,
      step: 1000,
      advanced: true,
      restarts: true,
      shownWhen: tickets,
    },
  ),
  shops: numberParam(5, '', 'Shops', 'The number of shops. Each holds its own replica.', {
    min: 3,
    max: 9,
    limits: { min: 2, max: 26, reason: 'shops replicate to each other and are named A to Z' },
    within: ({ shared }) => (shared === 'price' ? { min: 3 } : {}),
    advanced: true,
    restarts: true,
  }),
})

const answers = { min: 1, max: 3, limits: { max: 3, reason: 'the price has three replicas' }, shownWhen: price }
const mechanism = group('mechanism', {
  way: choice(
    'merge',
    'Strategy',
    'The strategy that the metrics and caption describe. All strategies run side by side on the same workload.',
    {
      overwrite: ['Overwrite', 'Last-writer-wins (LWW): the count with the latest timestamp replaces the others.'],
      merge: [
        'CRDT merge',
        'A conflict-free replicated data type (CRDT): each shop counts its own sales, and the counts are summed.',
      ],
      rights: ['Quotas', 'Escrow: each shop can only sell tickets from its own quota.'],
      majority: ['Majority', 'More than half of the shops must agree to each sale.'],
    },
    { as: 'menu', shownWhen: tickets },
  ),
  gossipEvery: durationParam(1000, 'Gossip interval', 'How often each shop exchanges state with a random peer.', {
    min: 100,
    max: 10_000,
    step: 100,
    shownWhen: gossips,
  }),
  firstShare: choice(
    'equal',
    'Initial quotas',
    'How the tickets are divided among the shops before the sale.',
    {
      equal: ['Equal', 'Every shop gets the same quota.'],
      demand: ['By demand', 'Each shop’s quota is proportional to its demand.'],
    },
    { restarts: true, shownWhen: tickets },
  ),
  asksBelow: numberParam(
    0,
    '',
    'Quota refill threshold',
    'A shop requests half of a peer’s quota when its own falls below this value.',
    {
      min: 0,
      max: 20,
      shownWhen: tickets,
    },
  ),
  writeAnswers: numberParam(
    1,
    '',
    'Write quorum (W)',
    'The number of replicas that must acknowledge a write (w in Riak).',
    answers,
  ),
  readAnswers: numberParam(
    1,
    '',
    'Read quorum (R)',
    'The number of replicas that must respond to a read (r in Riak). The latest version wins.',
    answers,
  ),
})

const faults = group(
  'faults',
  {
    apart: numberParam(2, '', 'Partition size', 'How many shops the next partition separates from the rest.', {
      min: 1,
      max: 8,
      within: ({ shops }) => ({ max: Number(shops) - 1 }),
    }),
    clockAhead: numberParam(
      0,
      'ms',
      'Clock skew of shop A',
      'How far shop A’s clock is ahead. With last-writer-wins, its writes can override later ones.',
      {
        min: -5000,
        max: 5000,
        step: 100,
        shownWhen: gossips,
      },
    ),
    writeTime: durationParam(100, 'Replication delay', 'The mean time for a new price to reach a replica.', {
      min: 1,
      max: 2000,
      shownWhen: price,
    }),
  },
  { advanced: true },
)

/** All configurable parameters of this lab. */
export const params = defineParams({ ...load, ...mechanism, ...networkParams(10, 0), ...faults })

/** The values of this lab's parameters. */
export type ShopParams = Values<typeof params>
