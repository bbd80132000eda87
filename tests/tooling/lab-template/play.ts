import type { Playground } from '../../../src/contract/play.ts'
import type { BulkheadWorld } from './model/world.ts'
import type { params } from './params.ts'

/** What Play shows first. Add `sendOne` once the lab has a picture in which to follow a request. */
export const play: Playground<typeof params, BulkheadWorld> = {
  charts: ['concurrency', 'requests'],
  metrics: ['succeeded', 'rejected'],
}
