import { bucketFlow, multiTierFlow } from '../../../engines/rate-limit/flow.ts'
import { createPartRegistry } from '../../../machine/part.ts'
import { algorithmFlow } from './algorithm-flow.ts'

/** Assigns a number to every diagram edge in this lab. */
export const partRegistry = createPartRegistry({ bucket: bucketFlow, gates: multiTierFlow, algorithm: algorithmFlow })
