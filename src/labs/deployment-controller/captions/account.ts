import { formatDuration, formatNumber, formatQuantity } from '../../../base/units.ts'
import { hasKind, type Inquiry } from '../../../contract/caption.ts'
import { timeUntilSigterm } from '../../../engines/rollout/termination.ts'
import { describeFailureCount, describeFinding } from '../diagrams/moves.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { ReleaseEvent, ReleaseWorld } from '../model/world.ts'
import { hasCanaryAnalysis, type params, type ReleaseParams } from '../params/index.ts'
import { type Faults, readFaults } from './causes.ts'

type ReleaseInquiry = Inquiry<typeof params, ReleaseWorld, ReleaseEvent>

const { judge, machine } = partRegistry.parts

const failedChecks: readonly number[] = [
  machine.fails,
  machine.failsLate,
  judge.bad,
  judge.slow,
  judge.tolerates,
  judge.rejects,
]

/** Names what is wrong with the pods or with a version, or returns an empty string. */
function describeFault(
  { demand = 0, overloadedVersion, podCapacity = 0, true1, true2 }: Faults,
  set: ReleaseParams,
): string {
  if (overloadedVersion)
    return (
      `Version ${overloadedVersion} gets ${formatNumber(demand)} requests per second, ` +
      `but its ready pods can serve only ${formatNumber(podCapacity)}` +
      (set.countsRejections && hasCanaryAnalysis(set) ? ', and the analysis counts rejections as errors.' : '.')
    )
  if (true1 > set.oldErrors)
    return `A promoted release fails ${formatQuantity(true1, 'share')} of its requests, and nothing rolls back a stable version.`
  if (set.neverReady) return 'The pods of version 2 never pass their readiness probe.'
  if (set.crashAfter > 0) return `The pods of version 2 crash after ${formatDuration(set.crashAfter)}.`
  if (true2 > true1)
    return (
      `Version 2 fails ${formatQuantity(true2, 'share')} of its requests, ` +
      `and version 1 fails ${formatQuantity(true1, 'share')}.`
    )
  if (set.slowdown > 1) return `Version 2 takes ${formatNumber(set.slowdown)} times as long as version 1.`
  return true1 > 0
    ? `Version 1 fails ${formatQuantity(true1, 'share')} of its requests, and version 2 is no worse.`
    : ''
}

/** Says what the analysis has seen, while it has not stopped the release. */
function describeAnalysis({ params: set, world }: ReleaseInquiry): string {
  const check = world.checks.at(-1)
  if (!hasCanaryAnalysis(set)) return 'Only readiness is checked, so errors do not stop a release.'
  return check ? `In check ${check.number}, ${describeFinding(check, set)}.` : 'No check of this release has run yet.'
}

function describeResult(inquiry: ReleaseInquiry): string | undefined {
  const { caption, occurrence, params: set, world } = inquiry
  const part = occurrence?.part ?? -1
  const failed = world.checks.findLast(({ isFailure }) => isFailure)
  if (failed && failedChecks.includes(part))
    return `In check ${failed.number}, ${describeFinding(failed, set)}. ${describeFailureCount(world)}`
  if (part === machine.stalls || part === machine.timesOut)
    return `The release made no progress within its deadline of ${formatDuration(set.deadline)}.`
  if (part === machine.errs) return 'Five metrics queries in a row failed or returned no data, which aborts a release.'
  if (!caption) return undefined
  if (hasKind(caption, 'failedRequests') && set.strategy === 'recreate')
    return (
      'Recreate stops every old pod first, so requests fail while the new ones start, ' +
      `which takes ${formatDuration(set.startUp)}.`
    )
  if (hasKind(caption, 'rolledBack')) return 'An operator aborted the release, so the stable version gets its traffic.'
  return hasKind(caption, 'unreleased') ? 'No release has started yet.' : describeAnalysis(inquiry)
}

/** Tells how a fault led to a failed check, a rollback or failed requests. */
export function account(inquiry: ReleaseInquiry): string | undefined {
  const { caption, params: set } = inquiry
  if (hasKind(caption, 'staleEndpoints'))
    return (
      `A pod stops serving ${formatDuration(timeUntilSigterm(set))} after its deletion, or at once if it crashes. ` +
      'The load balancer ' +
      `needs ${formatDuration(set.endpointLag)} to remove its endpoint, and requests sent there in between get a 502.`
    )
  const result = describeResult(inquiry)
  if (result === undefined) return undefined
  // The faults at a failed check caused it. Those of the caption can be newer than any other event.
  const isCheck = failedChecks.includes(inquiry.occurrence?.part ?? -1) && !hasKind(caption, 'overloaded')
  const faults = isCheck || !caption ? readFaults(inquiry) : (caption.figures as Faults)
  return `${describeFault(faults, set)} ${result}`.trim()
}
