import type { SymptomKey } from '../../../state/routing/symptom-routes.ts'
import { duplicateJob, falseFailureDetection, splitBrain } from './cases/coordination.ts'
import { boundaryBurst, noisyNeighbor, queueGrowth } from './cases/limits.ts'
import { autoscalerFlapping, badRelease, podRestarts } from './cases/operations.ts'
import { cacheStampede, retryStorm, slowService } from './cases/overload.ts'
import type { Symptom } from './symptom.ts'

/** All symptoms, by route. */
export const symptoms: Readonly<Record<SymptomKey, Symptom>> = {
  'slow-service': slowService,
  retries: retryStorm,
  'pods-restart': podRestarts,
  autoscaler: autoscalerFlapping,
  'job-twice': duplicateJob,
  'cache-expires': cacheStampede,
  bursts: boundaryBurst,
  'one-customer': noisyNeighbor,
  'queue-grows': queueGrowth,
  'healthy-dead': falseFailureDetection,
  'two-leaders': splitBrain,
  'bad-release': badRelease,
}
