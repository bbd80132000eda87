import type { Invariant } from '../../../contract/lab.ts'
import type { params } from '../params.ts'
import type { SwitchingWorld } from './index.ts'

/** These checks use the settings that applied at the last reading. */
export const invariants: readonly Invariant<typeof params, SwitchingWorld>[] = [
  {
    key: 'beyond',
    label: 'The switch never changes state between the thresholds',
    holds: ({ result, own: { switch: state }, rule }) =>
      result !== 'switched' || (state.on ? state.mean > rule.high : state.mean < rule.low),
  },
  {
    key: 'row',
    label: 'Every state change has enough consecutive readings',
    holds: ({ result, row, rule }) => result !== 'switched' || row >= rule.inARow,
  },
  {
    key: 'stay',
    label: 'No state change occurs during the cooldown',
    holds: ({ result, apart, rule }) => result !== 'switched' || apart >= rule.hold,
  },
  {
    key: 'same',
    label: 'Both switches get the same readings',
    holds: ({ own, single }) =>
      own.switch.recentReadings.every((reading, at) => reading === single.switch.recentReadings[at]),
  },
]
