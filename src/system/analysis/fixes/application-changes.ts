import type { Remedy } from '../../../contract/system/remedies.ts'
import type { SystemJudge } from '../judge/judge.ts'
import { touches } from './candidates.ts'
import { confirm } from './confirm.ts'
import { type Observation, toObservations } from './observe.ts'
import type { Fix } from './report.ts'

// Changes to the application, which the user must confirm. They are offered only where no setting does the job.

async function judgeChange(judge: SystemJudge, remedy: Remedy, fixed: readonly string[]): Promise<Fix | undefined> {
  const { rules, spec } = judge.incident
  const edit = !touches(remedy, fixed) && rules.apply(spec, remedy.set)
  return edit ? (await confirm(judge, { edit, remedy }))?.fix : undefined
}

export async function findFallback(
  judge: SystemJudge,
  observation: Observation,
  fixes: readonly Fix[],
  fixed: readonly string[],
): Promise<Fix | undefined> {
  // A queue that keeps its messages until the dependency is back needs no fallback either.
  const isResolved = fixes.some(
    ({ outcome, verdict }) => verdict === 'resolves' || (outcome.lateMessages > 0 && outcome.undoneWork === 0),
  )
  const remedy = !isResolved && judge.incident.inspection.proposeFallback(toObservations(observation))
  return remedy ? await judgeChange(judge, remedy, fixed) : undefined
}

/** Returns the cache with the most keys that resolves the incident, or else the one with the most keys that helps. */
export async function findCache(
  judge: SystemJudge,
  observation: Observation,
  fixes: readonly Fix[],
  fixed: readonly string[],
): Promise<Fix | undefined> {
  const proposal = judge.incident.inspection.proposeCache(toObservations(observation))
  // A fix that raises the quota does not count, because the user may be unable to do that.
  if (!proposal || fixes.some((fix) => fix.verdict === 'resolves' && !touches(fix, [proposal.service])))
    return undefined
  let partial: Fix | undefined
  for (const remedy of proposal.remedies) {
    const fix = await judgeChange(judge, remedy, fixed)
    if (fix?.verdict === 'resolves') return fix
    partial ??= fix
  }
  return partial
}
