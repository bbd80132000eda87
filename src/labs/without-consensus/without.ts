import type { OptionalMechanism } from '../../contract/comparison.ts'
import type { Figure } from '../../contract/without.ts'
import { defineWithout } from '../../contract/without.ts'
import type { ShopWorld } from './model/world.ts'
import { evaluateRun, type ReplicationStrategy, type RunResult, selectedStrategy } from './model/world.ts'
import type { params, ShopParams } from './params.ts'

type Reader = Figure<typeof params, ShopWorld>['read']

const names: Readonly<Record<ReplicationStrategy, string>> = {
  overwrite: 'CRDT merge',
  union: 'set union',
  merge: 'CRDT merge',
  rights: 'quotas and merging',
  majority: 'majority approval',
  homes: 'quorums',
  standIns: 'quorums',
}

const total =
  (key: keyof RunResult): Reader =>
  (world, values) =>
    evaluateRun(world, selectedStrategy(values), values)[key]

/** Reads the incorrect results if the shops share this type of data. */
const incorrect =
  (shared: ShopParams['shared']): Reader =>
  (world, values, now) =>
    values.shared === shared ? total('incorrect')(world, values, now) : 0

/** Without their quotas, the shops still merge their sales. */
export const quotas: OptionalMechanism<typeof params> = {
  name: 'quotas',
  set: { way: 'merge' },
  isOn: ({ shared, way }) => shared === 'tickets' && way === 'rights',
  gain: 'oversoldByMerging',
  hint: 'They matter only when the shops sell their last tickets.',
  applies: () => true,
}

/** The same requests when the latest write replaces the others. A price is read from and written to one replica. */
export const without = defineWithout<typeof params, ShopWorld>({
  name: (values) => names[selectedStrategy(values)],
  set: ({ shared }) => (shared === 'price' ? { writeAnswers: 1, readAnswers: 1 } : { way: 'overwrite' }),
  hint: (_, { replicas }) => (replicas.partitioned ? '' : 'Partition the network.'),
  gains: {
    oversold: {
      label: 'Oversold tickets',
      text: '{n} {ticket was|tickets were} oversold',
      read: incorrect('tickets'),
      isViolation: true,
    },
    forgotten: {
      label: 'Sales that a merge would lose',
      text: 'combining the shops’ counts would lose {n} {sale|sales}',
      read: total('forgotten'),
    },
    likes: { label: 'Lost likes', text: '{n} {like was|likes were} lost', read: incorrect('likes') },
    items: {
      label: 'Wrong items',
      isLevel: true,
      text: '{n} {item is|items are} wrong in the basket',
      read: incorrect('basket'),
    },
    stale: { label: 'Stale reads', text: '{n} {read was|reads were} stale', read: incorrect('price'), isNoisy: true },
  },
  furtherGains: {
    oversoldByMerging: {
      label: 'Oversold tickets',
      text: '{n} {ticket was|tickets were} oversold',
      read: incorrect('tickets'),
      isViolation: true,
    },
  },
  downsides: {
    rejected: {
      label: 'Needless rejections',
      text: '{n} {request was|requests were} rejected needlessly',
      read: total('rejected'),
    },
  },
  effects: {
    messages: {
      label: 'Messages sent',
      text: 'the shops sent {n} {message|messages}',
      read: ({ replicas }) => replicas.network.sent,
      margin: 4,
      isNoisy: true,
      isInternal: true,
    },
  },
})
