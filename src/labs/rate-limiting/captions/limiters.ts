import type { Occurrence, RunState } from '../../../contract/run-state.ts'
import { selectedBranch } from '../diagrams/algorithm-flow.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { FIRST_NAIVE_LIMITER, type LaneKey, type LimiterLane, lanes, limiterIndex } from '../model/lanes.ts'
import type { LimiterWorld } from '../model/world.ts'
import type { LimiterParams, params } from '../params/index.ts'
import { visibleLimiters } from '../view/data.ts'

export type LimiterRunState = RunState<typeof params, LimiterWorld>

const { algorithm, bucket, gates } = partRegistry.parts

/** Returns a limiter's name for use in a sentence, such as "the naive token bucket". */
export function nameInSentence(key: LaneKey): string {
  const lane = limiterIndex[key]
  if (lane === limiterIndex.gates) return 'the multi-tier limiter'
  if (lane === limiterIndex.gcra) return 'GCRA'
  const { label } = lanes[lane] as LimiterLane
  const small = label.charAt(0).toLowerCase() + label.slice(1)
  const name = small === 'distributed' ? 'distributed window' : small
  return lane < FIRST_NAIVE_LIMITER ? `the ${name}` : `the naive ${name}`
}

const MAX_LISTED = 4

/** The limiters that are compared, or only the one in the picture if it is not among them. */
export function listComparedLimiters(settings: LimiterParams): readonly number[] {
  const visible = visibleLimiters(settings)
  const focus = limiterIndex[settings.focus]
  return visible.includes(focus) || settings.code !== 'correct' ? visible : [focus]
}

/** The first limiters that are compared, or only the one in the picture if that list would omit it. */
export function listCaptionLimiters(settings: LimiterParams): readonly number[] {
  const compared = listComparedLimiters(settings)
  const focus = limiterIndex[settings.focus]
  return compared.indexOf(focus) >= MAX_LISTED ? [focus] : compared.slice(0, MAX_LISTED)
}

/** The arrows by which the selected limiter allows and rejects a call. */
export function listDecisions(settings: LimiterParams): Readonly<Record<'allows' | 'rejects', readonly number[]>> {
  if (settings.focus === 'tokenBucket')
    return { allows: [bucket.enough, bucket.waits], rejects: [bucket.lacks, bucket.tooLong] }
  if (settings.focus === 'gates')
    return {
      allows: [gates.allows],
      rejects: [gates.denies, gates.userDenies, gates.addressDenies, gates.globalDenies],
    }
  const branch = selectedBranch(settings)
  return { allows: [algorithm[`${branch}Allows`]!], rejects: [algorithm[`${branch}Rejects`]!] }
}

/** Returns the selected limiter's latest decision of one kind. If it has recorded none, that is the latest call. */
export const findDecision = (
  { latest, params: settings }: LimiterRunState,
  kind: 'allows' | 'rejects',
): Occurrence | undefined => latest(...listDecisions(settings)[kind]) ?? latest(gates.asks)
