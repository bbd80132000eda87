import { formatCount, formatNumber } from '../../../base/units.ts'
import { type Caption, defineResponse, inPast } from '../../../contract/caption.ts'
import type { Numbers } from '../../../contract/run-state.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { hasContention } from '../model/config.ts'
import type { BreakerRunState } from './closed.ts'

const { flow, machine, threads } = partRegistry.parts

const raced = inPast(
  defineResponse(
    'raced',
    'failed',
    ({ inFlight, permitted }: Numbers<'inFlight' | 'permitted'>) =>
      `Without the lock, threads took the **same permit** and sent ${formatCount(inFlight, 'probes')} ` +
      `instead of ${formatNumber(permitted)}.`,
  ),
)

const tookTurns = inPast(
  defineResponse(
    'tookTurns',
    'caution',
    () => 'With the **lock**, threads took turns, and calls that found no permit left were rejected.',
  ),
)

/** Says how contending threads have shared the half-open permits since the breaker opened. */
export function describePermitRace({ last, latest, numbers, params }: BreakerRunState): Caption | undefined {
  if (!hasContention(params)) return undefined
  const event = latest(params.lock ? flow.noPermit : threads.doubles)
  const opening = latest(machine.opens, machine.opensSlow)
  if (!event || !opening || event.time < opening.time) return undefined
  if (!params.lock) return raced(numbers(threads.doubles), event)
  return last(threads.walksIn) >= event.time ? undefined : tookTurns({}, event)
}
