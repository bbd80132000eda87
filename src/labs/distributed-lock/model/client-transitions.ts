import type { LockClient } from '../../../engines/lock/client.ts'
import type { Candidate } from '../../../engines/lock/election.ts'
import { recordTrail } from '../../../machine/trail.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { trackClient } from './tracking.ts'
import type { LockContext, LockWorld } from './world.ts'

const { client: parts, election } = partRegistry.parts

/** Records the transitions from the client's last operation for the diagrams. */
export function recordClientTransitions(world: LockWorld, { number, trail }: LockClient, ctx: LockContext): void {
  recordTrail(trail, parts, ctx)
  if (world.tracked.id === number) trackClient(world, trail, ctx)
}

/** Records the transitions from the candidate's last operation for the diagrams. */
export function recordCandidateTransitions({ trail }: Candidate, ctx: LockContext): void {
  recordTrail(trail, election, ctx)
}
