// The picture follows one rumor to its end, so a run that spreads rumors more slowly draws an older one. Two runs that
// are compared draw their newest rumor instead, which is the same in both.
import type { Millis } from '../../../../base/units.ts'
import type { GossipWorld } from '../../model/world.ts'
import type { GossipParams } from '../../params/index.ts'
import { type PropagationFrame, readPropagationFrame } from './propagation.ts'

export interface ComparableFrame extends PropagationFrame {
  /** When the rumor that is drawn began. */
  readonly began: Millis
  /** The newest rumor, if it is a later one. Its messages are not recorded. */
  readonly newest?: PropagationFrame
}

export function readComparableFrame(world: GossipWorld, params: GossipParams, now: Millis): ComparableFrame {
  const frame = { ...readPropagationFrame(world, params, now), began: world.began }
  const [spread] = [...world.concurrent, world.endedConcurrent ?? []].flat().sort((a, b) => b.began - a.began)
  if (!spread || spread.began <= world.began || frame.rumor === 0) return frame
  const round = { ...world.round, number: Math.ceil((now - spread.began) / params.roundPeriod) }
  const newest = readPropagationFrame({ ...world, ...spread, number: world.number, round }, params, now)
  return { ...frame, newest: { ...newest, convergedIn: 0, recent: [], tree: [] } }
}
