import { formatNumber } from '../../base/units.ts'
import type { MapBoundary, SweepMap } from '../../contract/map.ts'
import type { LabTools } from '../../contract/tools.ts'
import { gainLimit, maxGainWithoutOvershoot } from '../../kits/control/delay-theory.ts'
import { CONTROL_PERIOD } from '../../kits/control/loop.ts'
import { exporters } from './exporters.ts'
import type { params } from './params.ts'
import { more } from './presets.ts'

/** Turns a theoretical gain limit into a boundary on the map. Yields NaN for controllers that it does not cover. */
const limitBy =
  (limit: (evaluations: number) => number): MapBoundary<typeof params>['x'] =>
  (delay, { cure, rule, wait }) => {
    if (rule !== 'share') return NaN
    // Delay compensation, or a cooldown at least as long as the delay, removes the effective delay.
    if (cure === 'remembers' || (cure === 'waits' && wait >= delay)) return limit(0)
    return cure === 'none' ? limit(delay / CONTROL_PERIOD) : NaN
  }

/** Explains why the map differs from that of the P controller, which the lesson shows. */
const describeController: NonNullable<SweepMap<typeof params>['note']> = ({ derivativeTime, integralTime, rule }) => {
  if (rule !== 'sum' && rule !== 'trend') return undefined
  const integral = `integral time ${formatNumber(integralTime)}`
  const controller =
    rule === 'sum' ? `PI with ${integral}` : `PID with ${integral} and derivative time ${formatNumber(derivativeTime)}`
  const derivative =
    rule === 'trend' && derivativeTime > 0
      ? ', and the derivative term can make a high gain unstable without any delay'
      : ''
  return (
    `Every cell runs ${controller}. The integral term can overshoot even at a low gain${derivative}. ` +
    'Yellow cells still settle. Only P has limit lines.'
  )
}

/** Sweeps gain and delay to classify the response to a 20% load increase. */
export const stabilityMap: SweepMap<typeof params> = {
  key: 'map',
  title: 'Gain and delay',
  x: {
    param: 'gain',
    values: [0.05, 0.08, 0.12, 0.2, 0.3, 0.5, 0.8, 1.2, 1.9],
    label: 'gain (size of each correction)',
  },
  y: { param: 'delay', values: [0, 500, 1000, 2000, 4000, 6000], label: 'metric delay' },
  set: { load: 1000, moves: false, blind: false, noise: 0, lost: 0 },
  acts: more,
  seeds: [1],
  until: 180_000,
  probe: 'ready',
  drawn: 20_000,
  range: [0, 200],
  classes: [
    { key: 'calm', label: 'no overshoot', tone: 'fine', goals: [{ probe: 'beyond', atMost: 1 }] },
    { key: 'rings', label: 'damped oscillation', tone: 'caution', goals: [{ probe: 'swing', atMost: 1 }] },
    { key: 'swings', label: 'unstable', tone: 'failed', goals: [] },
  ],
  laws: [
    { label: 'stability limit', x: limitBy(gainLimit) },
    { label: 'overshoot limit', x: limitBy(maxGainWithoutOvershoot) },
  ],
  note: describeController,
}

/** The tools that load on demand. */
export const tools: LabTools<typeof params> = {
  exporters,
  maps: [stabilityMap],
  loadTheory: async () => (await import('./theory.ts')).theory,
}
