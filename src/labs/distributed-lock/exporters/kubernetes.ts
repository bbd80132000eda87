import type { Millis } from '../../../base/units.ts'
import { JITTER_FACTOR, takeoverMargin } from '../../../engines/lock/election.ts'
import { fileText, formatComments, goDuration, wholeDuration } from '../../../formats/export.ts'
import type { LockSettings } from './settings.ts'

/** The timing settings of Kubernetes leader election. */
export interface ElectionTimings {
  /** How long after the last observed renewal a candidate takes over. A whole number of seconds. */
  readonly leaseDuration: Millis
  /** How long the leader retries a failing renewal. Shorter than the lease, so that it stops before a takeover. */
  readonly renewDeadline: Millis
  /** The interval between renewals, and between attempts to acquire the Lease. */
  readonly retryPeriod: Millis
}

/**
 * Converts lock settings into durations that client-go accepts. The renew deadline starts one retry period after the
 * last successful renewal, so their sum must be less than the lease duration. client-go does not check this.
 */
export function toElectionTimings(settings: LockSettings): ElectionTimings {
  if (settings.service === 'election') {
    const { leaseDuration, renewDeadline, retryPeriod } = settings
    return { leaseDuration, renewDeadline, retryPeriod }
  }
  const leaseDuration = Math.max(1, Math.ceil(settings.ttl / 1000)) * 1000
  const spare = Math.min(Math.max(settings.margin, leaseDuration / 3), leaseDuration / 2)
  const renewDeadline = Math.floor(leaseDuration - spare)
  const wanted = settings.heartbeat > 0 ? settings.heartbeat : renewDeadline / 5
  const max = Math.min(Math.floor(renewDeadline / JITTER_FACTOR), leaseDuration - renewDeadline) - 1
  return { leaseDuration, renewDeadline, retryPeriod: Math.max(1, Math.round(Math.min(wanted, max))) }
}

function notesOf(settings: LockSettings): readonly string[] {
  const { leaseDuration, retryPeriod } = toElectionTimings(settings)
  const notes: string[] = []
  const isElection = settings.service === 'election'
  if (!isElection && leaseDuration !== settings.ttl)
    notes.push(`Lease durations are whole seconds, so ${settings.ttl} ms became ${leaseDuration / 1000} s.`)
  if (!isElection && settings.heartbeat === 0)
    notes.push('Renewal cannot be disabled, so RetryPeriod is set to the usual fifth of RenewDeadline.')
  else if (!isElection && retryPeriod < settings.heartbeat) {
    notes.push(
      `The ${settings.heartbeat} ms heartbeat interval was shortened. RenewDeadline must exceed 1.2 · RetryPeriod, and`,
      'their sum must be less than LeaseDuration so that the leader stops before a takeover.',
    )
  }
  const spare = takeoverMargin(toElectionTimings(settings))
  notes.push(
    spare >= 0
      ? `Without clock drift, the leader stops ${spare} ms before another candidate can take over.`
      : `Two leaders can overlap for ${-spare} ms, because RetryPeriod + RenewDeadline exceeds LeaseDuration.`,
    'Candidates poll every RetryPeriod plus up to 120% jitter. There is no backoff or wait queue.',
  )
  if (!isElection && settings.acquireTimeout > 0)
    notes.push('Candidates retry forever. To apply an acquire timeout, cancel the context.')
  if (settings.fencing === 'none') {
    notes.push('Writes are not fenced, so a paused leader can still write after it has been replaced.')
  } else {
    notes.push(
      'client-go issues no fencing token, but leaseTransitions increases with each new leader. Read it once elected,',
      'send it with each write, and let your storage compare it.',
    )
  }
  return notes
}

/** Generates a client-go `LeaderElectionConfig`. */
export function exportClientGo(settings: LockSettings): string {
  const { leaseDuration, renewDeadline, retryPeriod } = toElectionTimings(settings)
  return fileText([
    'package election',
    '',
    'import (',
    '\t"time"',
    '',
    '\t"k8s.io/client-go/tools/leaderelection"',
    '\t"k8s.io/client-go/tools/leaderelection/resourcelock"',
    ')',
    '',
    ...formatComments('//', notesOf(settings)),
    'func config(lock resourcelock.Interface, callbacks leaderelection.LeaderCallbacks) ' +
      'leaderelection.LeaderElectionConfig {',
    '\treturn leaderelection.LeaderElectionConfig{',
    '\t\tLock:            lock,',
    `\t\tLeaseDuration:   ${goDuration(leaseDuration)},`,
    `\t\tRenewDeadline:   ${goDuration(renewDeadline)},`,
    `\t\tRetryPeriod:     ${goDuration(retryPeriod)},`,
    `\t\tReleaseOnCancel: ${settings.service === 'election' ? settings.releaseOnCancel : true},`,
    '\t\tCallbacks:       callbacks,',
    '\t}',
    '}',
  ])
}

/** Kubernetes' default timings. A component exits when it loses its lease, so a short lock TTL is unsafe for it. */
const componentDefaults = {
  service: 'election',
  leaseDuration: 15_000,
  renewDeadline: 10_000,
  retryPeriod: 2000,
} as const

/** Generates the `leaderElection` block of a Kubernetes component's configuration. */
export function exportLeaderElection(simulated: LockSettings): string {
  const isTooShort = simulated.service !== 'election' && simulated.ttl < componentDefaults.leaseDuration
  const settings = isTooShort ? { ...simulated, ...componentDefaults } : simulated
  const { leaseDuration, renewDeadline, retryPeriod } = toElectionTimings(settings)
  return fileText([
    ...formatComments('#', notesOf(settings)),
    isTooShort
      ? `# Raised the ${simulated.ttl} ms TTL to the default, so that a slow API server does not stop the leader.`
      : undefined,
    'leaderElection:',
    '  leaderElect: true',
    '  resourceLock: leases',
    `  leaseDuration: ${wholeDuration(leaseDuration)}`,
    `  renewDeadline: ${wholeDuration(renewDeadline)}`,
    `  retryPeriod: ${wholeDuration(retryPeriod)}`,
  ])
}
