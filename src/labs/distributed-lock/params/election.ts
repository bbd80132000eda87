import { durationParam, group, toggle } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'
import { JITTER_FACTOR, kubernetesElection } from '../../../engines/lock/election.ts'

/** Whether the selected service is a lock service rather than leader election. */
export const isLockService = ({ service }: ParamValues): boolean => service !== 'election'
const isElection = ({ service }: ParamValues): boolean => service === 'election'

/** Leader election parameters, limited to the combinations that client-go accepts. */
export const electionParams = {
  ...group('mechanism', {
    leaseDuration: durationParam(
      kubernetesElection.leaseDuration,
      'Lease duration',
      'How long the Lease must stay unchanged before another candidate takes over (LeaseDuration).',
      {
        min: 1000,
        max: 600_000,
        step: 1000,
        limits: { min: 1000, step: 1000, reason: 'a Lease stores its duration in whole seconds' },
        shownWhen: isElection,
      },
    ),
    renewDeadline: durationParam(
      kubernetesElection.renewDeadline,
      'Renew deadline',
      'How long the leader retries a failing renewal before it stops (RenewDeadline). ' +
        'Must be less than the lease duration.',
      {
        min: 200,
        limits: { min: 2, reason: 'it must exceed the retry period' },
        max: 600_000,
        step: 100,
        within: ({ leaseDuration }) => ({ max: Number(leaseDuration) - 1 }),
        shownWhen: isElection,
      },
    ),
    retryPeriod: durationParam(
      kubernetesElection.retryPeriod,
      'Retry period',
      'The interval between attempts to acquire or renew (RetryPeriod). The renew deadline must exceed 1.2 ' +
        'times this value.',
      {
        min: 100,
        max: 300_000,
        step: 100,
        within: ({ renewDeadline }) => ({ max: Math.ceil(Number(renewDeadline) / JITTER_FACTOR) - 1 }),
        shownWhen: isElection,
      },
    ),
    releaseOnCancel: toggle(
      kubernetesElection.releaseOnCancel,
      'Release on shutdown',
      'A stopping leader releases the Lease so that its successor need not wait (ReleaseOnCancel).',
      { shownWhen: isElection },
    ),
  }),
  ...group('faults', {
    apiTime: durationParam(
      10,
      'API server latency',
      'Processing time per request. Clients time out after half the renew deadline, with a minimum of 1 s.',
      { min: 1, max: 60_000, shownWhen: isElection },
    ),
  }),
}
