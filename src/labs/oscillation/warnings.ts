import type { Warning } from '../../contract/lab.ts'
import { gainLimit } from '../../kits/control/delay-theory.ts'
import { CONTROL_PERIOD } from '../../kits/control/loop.ts'
import type { params } from './params.ts'

/** Warnings about conflicting settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'gain',
    when: ({ cure, delay, gain, rule }) =>
      rule === 'share' && cure === 'none' && gain > gainLimit(delay / CONTROL_PERIOD),
    text: 'With a delay of {delay}, this gain exceeds the stability limit, so oscillations grow.',
    acts: [{ at: 2000, do: 'more' }],
    failure: { probe: 'swing', atLeast: 2, for: 60_000 },
    until: 180_000,
    message: 'The instance count keeps oscillating after a single load change.',
    example: { gain: 0.5, delay: 2000 },
    fix: { cure: 'remembers' },
  },
]
