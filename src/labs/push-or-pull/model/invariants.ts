import type { Invariant } from '../../../contract/lab.ts'
import type { FleetParams, params } from '../params.ts'
import { MIN_RECONNECT_DELAY } from './index.ts'
import { type FleetWorld, PULL, WATCH } from './world.ts'

/** Whether the system has been free of faults and changes long enough for every agent to reconcile. */
function hasSettled(
  { controllerDown, partitioned, disturbedAt, retransmitsUntil }: FleetWorld,
  values: FleetParams,
  now: number,
): boolean {
  const { latency, lifetime, loss, pullEvery, resyncEvery, spread } = values
  const longest = Math.max(pullEvery, resyncEvery, MIN_RECONNECT_DELAY + spread)
  const calmFor = now - Math.max(disturbedAt, retransmitsUntil)
  return loss === 0 && lifetime === 0 && !controllerDown && !partitioned && calmFor > longest + 10 * latency + 1000
}

/** Invariants checked after every event. */
export const invariants: readonly Invariant<typeof params, FleetWorld>[] = [
  {
    key: 'pull',
    label: 'Without new faults, polling agents converge',
    holds: (world, values, now) => (hasSettled(world, values, now) ? world.fleets[PULL]!.outOfSync === 0 : undefined),
    unchecked: 'Message loss or worker failures are enabled, or there was a recent fault or change.',
  },
  {
    key: 'watch',
    label: 'Without new faults, watching agents converge',
    holds: (world, values, now) =>
      values.resyncEvery > 0 && hasSettled(world, values, now) ? world.fleets[WATCH]!.outOfSync === 0 : undefined,
    unchecked: 'Resync is off, message loss or worker failures are enabled, or there was a recent fault or change.',
  },
  {
    key: 'forward',
    label: 'A watch never delivers an older revision',
    holds: ({ revisionRegressions }) => revisionRegressions === 0,
  },
]
