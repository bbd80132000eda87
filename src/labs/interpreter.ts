import { enableDesigns } from '../design/install.ts'
import { conventions as autoscaler } from './autoscaling/design/conventions.ts'
import { conventions as queue } from './backpressure/design/conventions.ts'
import { conventions as breaker } from './circuit-breaker/design/conventions.ts'
import { conventions as controller } from './deployment-controller/design/conventions.ts'
import { clientConventions as client, conventions as lock } from './distributed-lock/design/conventions.ts'
import { conventions as detector } from './gossip/design/conventions.ts'
import { conventions as check } from './health-checks/design/conventions.ts'
import { conventions as limiter } from './rate-limiting/design/conventions.ts'

/** Enables designs with the conventions of every slot, by its `component`. A lab's first picture needs none of them. */
export const enableLabDesigns = (): void =>
  enableDesigns({ autoscaler, breaker, check, client, controller, detector, limiter, lock, queue })
