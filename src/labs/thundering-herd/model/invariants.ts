import type { Invariant } from '../../../contract/lab.ts'
import type { params } from '../params.ts'
import { countServedReads, type HerdWorld } from './world.ts'

const underScope = (key: string, scope: string, broken: keyof HerdWorld['violations'], label: string) => ({
  key,
  label,
  holds: ({ rules, violations }: HerdWorld) => (rules.scope === scope ? violations[broken] === 0 : undefined),
  unchecked: 'a different request coalescing mode is selected',
})

export const invariants: readonly Invariant<typeof params, HerdWorld>[] = [
  {
    key: 'conservation',
    label: 'Every read is served, failed or waiting',
    holds: (world) => world.reads.all === countServedReads(world) + world.reads.failed + world.readers.used,
  },
  {
    key: 'age',
    label: 'No value older than TTL + grace is served, except after an error',
    holds: ({ audit, violations }) => (audit.maxTtl < Infinity ? violations.age === 0 : undefined),
    unchecked: 'Rails extends the life of an expired value',
  },
  underScope('process', 'process', 'exclusion', 'A process never runs two coalesced refreshes of one key'),
  underScope('lock', 'shared', 'exclusion', 'Only one refresh holds a key’s lock at a time'),
  underScope('lease', 'lease', 'exclusion', 'A key has at most one valid lease'),
  underScope('current', 'lease', 'outdated', 'With leases no outdated value is stored'),
]
