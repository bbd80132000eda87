import { formatCount, formatNumber, formatQuantity, pluralize } from '../../../base/units.ts'
import type { Caption } from '../../../contract/caption.ts'
import type { RunState } from '../../../contract/run-state.ts'
import { isAvailable } from '../model/rotation.ts'
import { CHECK_COUNT, checkLabels, getServiceIndex, hostName, SERVICE_COUNT, serviceNames } from '../model/topology.ts'
import { GRAY_FAILURE, type HealthWorld, HUNG, LEAKING } from '../model/world.ts'
import type { params } from '../params/index.ts'

type HealthRunState = RunState<typeof params, HealthWorld>
type CheckLabel = (typeof checkLabels)[number]

/** Returns the checks that are failing on at least one replica of a service. */
export function failingChecks(world: HealthWorld, service: number): readonly CheckLabel[] {
  const names: CheckLabel[] = []
  for (let source = 0; source < CHECK_COUNT; source += 1) {
    const fails = world.replicas.some(
      ({ checks, host }) => getServiceIndex(host) === service && checks[source]?.verdict === 'fail',
    )
    const label = checkLabels[source]
    if (fails && label !== undefined) names.push(label)
  }
  return names
}

const faultTexts: Readonly<Record<number, string>> = {
  [HUNG]: 'is hung',
  [LEAKING]: 'is out of memory',
  [GRAY_FAILURE]: 'has a gray failure',
}

/** Names a faulty replica, preferably one that still gets traffic, and says why it does or does not. */
export function faultCaption({ params: { readyReads, rotationBy }, world }: HealthRunState): Caption | undefined {
  const faulty = world.replicas.filter(({ container, fault }) => fault in faultTexts && container.state !== 'waiting')
  const serving = faulty.find(({ host }) => isAvailable(world, host))
  const replica = serving ?? faulty[0]
  if (!replica) return undefined
  const subject = `Replica **${hostName(replica.host)} ${faultTexts[replica.fault]}**`
  if (!serving) return { tone: 'caution', text: `${subject}. It is out of rotation, so it gets no requests.` }
  const isProbed = rotationBy === 'active' || readyReads !== 'none'
  const reason =
    replica.fault === GRAY_FAILURE
      ? 'its health checks pass'
      : isProbed
        ? 'too few of its probes have failed'
        : 'it has no readiness probe'
  return { tone: 'failed', text: `${subject}, but it is still in rotation because ${reason}.` }
}

/** Summarizes current service health. */
export function statusCaption({ world }: HealthRunState): Caption {
  const { rules } = world
  for (let service = 0; service < SERVICE_COUNT; service += 1) {
    const failing = failingChecks(world, service)
    if (failing.length === 0) continue
    const critical = failing.some((name) => rules.critical[checkLabels.indexOf(name)])
    const list = failing.join(', ')
    const name = serviceNames[service] ?? ''
    const checks = `${list} ${pluralize(failing.length, 'check', 'checks')}`
    const subject = `**${checks}** of ${name} ${pluralize(failing.length, 'fails', 'fail')}`
    if (!critical)
      return {
        tone: 'caution',
        text: `The ${subject}. That is not critical, so the service is only degraded and stays in rotation.`,
      }
    const isProbed = rules.endpoints.ready === 'critical' || rules.endpoints.ready === 'all'
    if (isProbed)
      return {
        tone: 'failed',
        text: `The ${subject} on at least one replica, which therefore fails its readiness probes.`,
      }
    return {
      tone: 'caution',
      text: `The ${subject}, but readiness does not check dependencies, so replicas stay in rotation.`,
    }
  }
  const available = world.rotations.reduce((sum, rotation) => sum + rotation.available, 0)
  const { served } = world.totals
  const are = pluralize(available, 'is', 'are')
  return {
    tone: available < world.replicas.length ? 'caution' : 'fine',
    text:
      `**${formatNumber(available)} of ${formatCount(world.replicas.length, 'replicas')}** ${are} in rotation, with ` +
      `${formatQuantity(served, 'requests')} served so far.`,
  }
}
