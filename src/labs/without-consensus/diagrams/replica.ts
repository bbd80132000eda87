import { defineFlow } from '../../../machine/flow.ts'

/** Optimistic replication: a shop decides locally, and gossip spreads the update afterwards. */
export const replicationFlow = defineFlow({
  title: 'Local update and merge',
  rows: {
    wide: ['check local peer', 'soldOut oversold unheard'],
    narrow: ['check local peer', 'soldOut oversold unheard'],
    folded: ['check . soldOut', 'local . peer', 'oversold . unheard'],
  },
  subject: 'Shop',
  outcomes: [],
  nodes: {
    check: {
      label: 'Replica allows the request?',
      description: 'The shop consults only its own replica. Likes and basket updates are always allowed.',
      shape: 'question',
    },
    local: {
      label: 'Update local replica',
      description: 'The shop applies the update without waiting for other shops.',
      shape: 'step',
      endsStep: true,
      tone: 'fine',
    },
    peer: { label: 'Random peer', description: 'The other shop in a gossip exchange.', shape: 'step' },
    unheard: {
      label: 'Peer stays stale',
      description: 'The peer misses these updates until a later exchange.',
      shape: 'end',
      tone: 'caution',
    },
    soldOut: { label: 'Sold out', description: 'The shop rejects the buyer.', shape: 'end', tone: 'idle' },
    oversold: { label: 'Oversold', description: 'More tickets were sold than exist.', shape: 'end', tone: 'failed' },
  },
  each: { quiet: true, numbers: ['shop'] },
  edges: {
    accepts: { from: 'check', to: 'local', label: 'yes', description: 'The shop accepts the request immediately.' },
    rejects: { from: 'check', to: 'soldOut', label: 'no', description: 'The local replica shows no tickets left.' },
    gossips: {
      from: 'local',
      to: 'peer',
      label: 'gossip every {gossipEvery}',
      description: 'The shop sends its state to a peer. The message cannot cross a partition.',
    },
    merges: {
      from: 'peer',
      to: 'local',
      label: 'merge',
      description: 'A CRDT combines the updates of both replicas. Last-writer-wins keeps only the newer value.',
      numbers: ['shop', 'peer'],
    },
    oversells: {
      from: 'local',
      to: 'oversold',
      label: 'replica was stale',
      description: 'The stock was already sold, but this shop’s replica did not include all sales.',
      tone: 'failed',
      decides: true,
    },
    lost: {
      from: 'local',
      to: 'unheard',
      label: 'gossip lost',
      description: 'The network drops the message, or a partition blocks it.',
      tone: 'caution',
      numbers: ['shop', 'peer'],
    },
  },
})
