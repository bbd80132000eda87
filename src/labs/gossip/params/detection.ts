import { choice, durationParam, group, numberParam } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'

const usesFixedTimeouts = (params: ParamValues): boolean => params['watch'] === 'heartbeat'
const usesPhi = (params: ParamValues): boolean => params['watch'] === 'phi'
const hasAcceptablePause = (params: ParamValues): boolean => usesPhi(params) && params['phiModel'] !== 'exponential'
const usesHeartbeats = (params: ParamValues): boolean => usesFixedTimeouts(params) || usesPhi(params)

/** Failure detector selection and heartbeat settings. */
export const detectionParams = group('mechanism', {
  watch: choice(
    'swim',
    'Failure detector',
    'The protocol that nodes use to detect failed members. Changing it restarts the run.',
    {
      swim: ['SWIM', 'Each node probes one member per period, directly and indirectly, and gossips the result.'],
      heartbeat: [
        'Heartbeats',
        'Each node sends heartbeats to all others and applies fixed timeouts. Disabled above 128 nodes.',
      ],
      phi: {
        label: 'Phi accrual',
        help: 'Computes a suspicion level from the last 50 heartbeat intervals. Disabled above 128 nodes.',
        timingDifference:
          'Timing differs from Akka and Cassandra, which keep 1,000 intervals instead of 50 and adapt more slowly.',
        // The defaults of Akka Cluster.
        impliedParams: { heartbeatInterval: 1000, phiThreshold: 8, acceptablePause: 3000 },
      },
      off: ['Off', 'Failures are not detected, so nodes keep contacting crashed peers.'],
    },
    { restarts: true },
  ),
  heartbeatInterval: durationParam(1000, 'Heartbeat interval', 'Time between consecutive heartbeats from a node.', {
    min: 100,
    max: 60_000,
    step: 100,
    shownWhen: usesHeartbeats,
  }),
  suspectAfter: durationParam(
    4000,
    'Suspect timeout',
    'A member becomes suspect when the newest heartbeat received from it is this old.',
    { min: 200, max: 600_000, step: 100, shownWhen: usesFixedTimeouts },
  ),
  deadAfter: durationParam(
    5000,
    'Dead timeout',
    'Additional time without a heartbeat before a suspect is declared dead.',
    {
      min: 0,
      max: 600_000,
      step: 100,
      shownWhen: usesFixedTimeouts,
    },
  ),
  declares: choice(
    'each',
    'Failure declared by',
    'Which nodes may declare a suspect dead.',
    {
      each: ['Each node', 'Every observer applies its own timeout.'],
      one: ['One node', 'The first running node declares the failure and notifies the others.'],
    },
    { as: 'segments', shownWhen: usesFixedTimeouts },
  ),
  phiThreshold: numberParam(
    8,
    '',
    'Phi threshold',
    'A member is declared dead when phi reaches this value (phi_convict_threshold in Cassandra). Phi 8 means ' +
      'an estimated 10⁻⁸ probability that a heartbeat is merely late.',
    {
      min: 1,
      max: 16,
      step: 0.5,
      limits: { max: 300, reason: 'smaller probabilities cannot be represented' },
      shownWhen: usesPhi,
    },
  ),
  acceptablePause: durationParam(
    0,
    'Acceptable pause',
    'Tolerated pause, such as garbage collection, added to the mean heartbeat interval ' +
      '(acceptable-heartbeat-pause in Akka, default 3 s).',
    { min: 0, max: 120_000, step: 100, shownWhen: hasAcceptablePause },
  ),
  phiModel: choice(
    'logistic',
    'Interval distribution',
    'The assumed distribution of heartbeat intervals, used to compute phi.',
    {
      normal: ['Normal', 'The exact normal distribution, as in the phi accrual paper.'],
      logistic: ['Normal, approximated', 'The logistic approximation, as in Akka.'],
      exponential: ['Exponential', 'Uses only the mean interval, with no acceptable pause, as in Cassandra.'],
    },
    { as: 'menu', advanced: true, shownWhen: usesPhi },
  ),
})

/** Selects the node whose membership list is displayed. */
export const displayParams = group('mechanism', {
  observer: numberParam(
    17,
    '',
    'Observer node',
    'The node whose membership list is shown, or the next running node if it is down. Detection timeline also ' +
      'shows the nodes that follow it.',
    { min: 0, max: 10_000, scale: 'log', advanced: true },
  ),
})
