import type { Millis } from '../../../base/units.ts'
import { queuedPackets } from '../../../engines/scheduling/router.ts'
import { connections, drainSpeed, type ShaperWorld, trafficNames } from '../model/world.ts'
import type { ShaperParams } from '../params.ts'
import { throughputByType } from '../probes.ts'

/** Whether a type's uploads all began less than `rampUp` ago. */
function isStarting({ transfers }: ShaperWorld, type: number, now: Millis, rampUp: Millis): boolean {
  const uploads = transfers.filter((each, index) => each?.remaining === Infinity && connections[index]!.type === type)
  return uploads.length > 0 && uploads.every((each) => now - each!.began < rampUp)
}

/** Names the first type of traffic that gets less than a twentieth of its fair share. */
export function findStarvedClass(world: ShaperWorld, values: ShaperParams, now: Millis): string | undefined {
  // Throughput is measured over a second, and slow start takes several round trips.
  const rampUp = Math.max(1000, 8 * values.roundTrip)
  // A sender with a long round trip can be silent for that second, while it waits for acknowledgements, not in a queue.
  const isSilent = (each: number): boolean =>
    values.roundTrip > 500 &&
    !queuedPackets(world.router).some(
      ({ connection, queued }) => connections[connection]!.type === each && now - queued > 500,
    )
  const type = throughputByType(world, values, now, drainSpeed(values)).findIndex(
    ({ fair, gets }, each) =>
      now >= 1000 && fair > 1 && gets < fair / 20 && !isStarting(world, each, now, rampUp) && !isSilent(each),
  )
  return trafficNames[type]
}
