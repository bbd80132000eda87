import type { Invariant } from '../../../contract/lab.ts'
import type { params } from '../params.ts'
import type { LoopWorld } from './index.ts'

const equal = (a: number, b: number): boolean => Math.abs(a - b) < 1e-6 * (1 + Math.abs(a) + Math.abs(b))

export const invariants: readonly Invariant<typeof params, LoopWorld>[] = [
  {
    key: 'limits',
    label: 'The instance count stays between zero and the maximum',
    holds: ({ ready }, { most: max }) => ready >= 0 && ready <= max,
  },
  {
    key: 'balance',
    label: 'Instances = initial + added − removed − failed',
    holds: ({ began, lost, ordered, ready, returned }) => equal(ready + returned + lost, began + ordered),
  },
  {
    key: 'delay',
    label: 'The controller never sees metrics newer than the delay',
    holds: ({ acted }) => acted.age >= acted.delay || acted.first,
  },
  {
    key: 'wait',
    label: 'No adjustment occurs during the cooldown',
    holds: ({ acted }) => !(acted.waited && acted.order !== 0),
  },
]
