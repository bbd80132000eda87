import { formatCount, formatDuration } from '../../../base/units.ts'
import type { RunState } from '../../../contract/run-state.ts'
import { isMissingData } from '../../../engines/rollout/analysis.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { ReleaseWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'

type ReleaseState = RunState<typeof params, ReleaseWorld>

const { machine } = partRegistry.parts
const rollbacks = ['fails', 'failsLate', 'errs', 'timesOut', 'aborts', 'abortsLate', 'undoes'] as const

function describeFailedChecks({ checks, code, designSlot }: ReleaseWorld): string {
  if (code) return 'your code aborted it'
  if (designSlot) return 'your design rejected it'
  const failures = checks.filter(({ isFailure }) => isFailure)
  const reasons = failures.map(({ outcome }) => {
    if (outcome === 'error') return 'failed queries'
    if (isMissingData(outcome)) return outcome === 'few' ? 'too few requests' : 'no data'
    return outcome === 'slow' ? 'high latency' : 'too many errors'
  })
  return `${formatCount(failures.length, 'checks')} failed with ${[...new Set(reasons)].join(' or ')}`
}

/** Returns the clause that says why the latest release was rolled back. */
export function explainRollback({ count, last, params: set, world }: ReleaseState): string {
  const [edge] = rollbacks.filter((key) => count(machine[key]) > 0).sort((a, b) => last(machine[b]) - last(machine[a]))
  switch (edge) {
    case 'fails':
    case 'failsLate':
      return describeFailedChecks(world)
    case 'errs':
      return 'its metrics queries kept failing or returning no data'
    case 'timesOut':
      return `its pods were not ready within ${formatDuration(set.deadline)}`
    default:
      return 'an operator aborted it'
  }
}
