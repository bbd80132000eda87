import { percent } from '../../../base/math.ts'
import { choice, durationParam, group, numberParam, ratioParam, toggle, when } from '../../../contract/declare.ts'
import { defineParams, type ParamValues, type Values } from '../../../contract/param.ts'
import { FLAGGER_MIN_INTERVAL } from '../../../engines/rollout/flagger.ts'
import type { RolloutConfig } from '../../../engines/rollout/state.ts'
import { DEFAULT_GRACE_PERIOD } from '../../../engines/rollout/termination.ts'
import { endpointParams, environmentParams } from './environment.ts'
import { errorRateScale, podCount, retainedRange, secondsRange, wholePercent } from './ranges.ts'

type Shown = ReturnType<typeof when>

const deployment = when('strategy', 'rolling', 'recreate')
const canary = when('strategy', 'canary')
const flagger = when('strategy', 'flagger')
const blueGreen = when('strategy', 'blueGreen')
const argo = when('strategy', 'canary', 'blueGreen')
const routedCanary: Shown = (set) => canary(set) && set['router'] === true
const hasScaleDownDelay: Shown = (set) => routedCanary(set) || blueGreen(set)
const hasRollingLimits: Shown = (set) => !hasScaleDownDelay(set) && set['strategy'] !== 'recreate'
const listed: Shown = (set) => canary(set) || (flagger(set) && set['stepWeight'] === 0)
/** Whether an analysis checks the new version. */
export const hasCanaryAnalysis: Shown = (set) => flagger(set) || set[deployment(set) ? 'pipeline' : 'analysis'] === true
const argoRules: Shown = (set) => hasCanaryAnalysis(set) && !flagger(set)
const judgedBy =
  (...judges: readonly string[]): Shown =>
  (set) =>
    hasCanaryAnalysis(set) && when('judge', ...judges)(set)

const risk = { ...errorRateScale, min: 0.001, max: 0.2 }

/** The parameters that hold the weights, in order. */
export const stepWeightParamNames = ([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12] as const).map(
  (step) => `weight${step}` as const,
)

/** Declares a step weight. Only the steps in use and the first unused one are visible. */
const weight = (index: number) =>
  ratioParam(
    [0.05, 0.2, 0.5, 1][index] ?? 0,
    `Weight of step ${index + 1}`,
    'Percentage of traffic sent to the new version (setWeight). 0 skips the step.',
    {
      limits: wholePercent,
      shownWhen: (set) =>
        listed(set) && (index === 0 || stepWeightParamNames.slice(index - 1).some((name) => set[name] !== 0)),
    },
  )
type Weights = Record<(typeof stepWeightParamNames)[number], ReturnType<typeof weight>>
const weights = Object.fromEntries(stepWeightParamNames.map((name, index) => [name, weight(index)])) as Weights

/**
 * Parameter options for max surge or max unavailable as a percentage. Setting the percentage clears the pod `count`
 * that would override it.
 */
const shareLimit = (count: 'surgePods' | 'unavailablePods') => ({
  shownWhen: (set: ParamValues): boolean => hasRollingLimits(set) && !set[count],
  limits: podCount,
  impliedParams: (_: number, before: ParamValues): ParamValues => (before[count] ? { [count]: 0 } : {}),
})
const countLimit = { min: 0, max: 20, shownWhen: hasRollingLimits, limits: podCount, advanced: true }

const steps = group('mechanism', {
  strategy: choice(
    'canary',
    'Strategy',
    'How the new version replaces the old one.',
    {
      recreate: ['Recreate', 'A Deployment terminates all old pods, then starts the new ones.'],
      rolling: ['Rolling update', 'A Deployment replaces a few pods at a time and checks only their readiness.'],
      canary: ['Canary', 'Argo Rollouts raises the traffic weight on a schedule while a background analysis runs.'],
      flagger: {
        label: 'Flagger',
        help: 'Raises the traffic weight after each passed check. Missing data fails the check.',
        timingDifference: 'Timing differs from Flagger, which takes up to one interval to notice a release.',
      },
      blueGreen: ['Blue-green', 'Argo Rollouts starts a full second replica set, then switches all traffic at once.'],
    },
    { as: 'menu', restarts: true },
  ),
  // Max surge and max unavailable may exceed 100%, as they can in a manifest.
  surge: ratioParam(
    0.25,
    'Max surge',
    'Extra pods allowed above the replica count, rounded up (maxSurge).',
    shareLimit('surgePods'),
  ),
  unavailable: ratioParam(
    0.25,
    'Max unavailable',
    'Replicas that may be unavailable, rounded down (maxUnavailable).',
    shareLimit('unavailablePods'),
  ),
  surgePods: numberParam(
    0,
    '',
    'Max surge in pods',
    'maxSurge as a count. Above 0, it replaces the percentage.',
    countLimit,
  ),
  unavailablePods: numberParam(
    0,
    '',
    'Max unavailable in pods',
    'maxUnavailable as a count. Above 0, it replaces the percentage.',
    countLimit,
  ),
  stepWeight: ratioParam(
    0.1,
    'Step weight',
    'Weight added after each passed check (stepWeight). Set 0 to list the weights individually.',
    { shownWhen: flagger, limits: wholePercent },
  ),
  maxWeight: ratioParam(0.5, 'Max weight', 'A passed check at or above this weight promotes the release (maxWeight).', {
    min: 0.01,
    shownWhen: flagger,
    limits: { ...wholePercent, min: 0.01 },
  }),
  ...weights,
  preview: durationParam(
    30_000,
    'Preview duration',
    'How long the new replica set runs before traffic is switched (autoPromotionSeconds).',
    secondsRange(0, 3600, blueGreen),
  ),
  pause: durationParam(
    60_000,
    'Pause',
    'How long each weight below 100% is held. For strategies without steps, how long the analysis continues ' +
      'after the switch.',
    secondsRange(0, 3600, (set) => canary(set) || argoRules(set)),
  ),
  analysis: toggle(
    true,
    'Analysis',
    'Checks the metrics during the release and aborts it if the new version is faulty.',
    { shownWhen: argo },
  ),
  pipeline: toggle(false, 'Pipeline analysis', 'An external script checks the metrics and undoes a bad release.', {
    shownWhen: deployment,
  }),
})

const checks = group(
  'mechanism',
  {
    judge: choice(
      'threshold',
      'Analysis method',
      'The test that decides whether a check passes or fails.',
      {
        threshold: ['Threshold', 'Fails if the error rate in the query window exceeds the limit.'],
        compared: ['Relative to stable', 'Fails if the error rate exceeds a multiple of the stable version’s.'],
        zTest: [
          'z test',
          'Compares all responses of both versions so far. Its significance level holds only for a single check.',
        ],
        sprt: [
          'SPRT',
          'The sequential probability ratio test accumulates evidence until it reaches a bound. It stays valid ' +
            'under repeated checks.',
        ],
        cusum: [
          'CUSUM',
          'The cumulative sum test works like SPRT but never drops below zero, so it detects faults that start late.',
        ],
        kayenta: [
          'Kayenta',
          'Runs a Mann–Whitney test on at least 50 data points. ' +
            'More errors fail the check; higher latency is inconclusive.',
        ],
      },
      { as: 'menu' },
    ),
    limit: ratioParam(
      0.05,
      'Error limit',
      'Maximum error rate allowed. For SPRT and CUSUM, the assumed error rate of a bad version (p₁).',
      {
        ...errorRateScale,
        min: 0.001,
        max: 0.5,
        shownWhen: judgedBy('threshold', 'sprt', 'cusum'),
      },
    ),
    goodErrors: ratioParam(0.005, 'Good error rate', 'The assumed error rate of a good version (p₀).', {
      ...errorRateScale,
      min: 0.0005,
      max: 0.2,
      step: 0.0005,
      within: (set) => ({ max: Number(set['limit']) - 0.0004 }),
      shownWhen: judgedBy('sprt', 'cusum'),
    }),
    interval: durationParam(10_000, 'Check interval', 'Time between checks (interval). Flagger’s minimum is 10 s.', {
      ...retainedRange(1, 600),
      within: (set) => (flagger(set) ? { min: FLAGGER_MIN_INTERVAL } : {}),
    }),
    window: durationParam(
      10_000,
      'Query window',
      'Time range that each check queries. The z test, SPRT and CUSUM use all responses since the release instead.',
      {
        ...retainedRange(1, 600),
        within: (set) => (set['judge'] === 'kayenta' ? { min: 60_000 } : {}),
      },
    ),
    minSamples: numberParam(
      0,
      '',
      'Minimum sample size',
      'A check needs at least this many responses to pass or fail.',
      {
        min: 0,
        max: 5000,
        scale: 'log',
      },
    ),
    failureLimit: numberParam(
      2,
      '',
      'Failure limit',
      'Failed checks allowed before a rollback (failureLimit). Flagger’s threshold is this plus one.',
      {
        min: 0,
        max: 20,
      },
    ),
  },
  { shownWhen: hasCanaryAnalysis },
)

const details = group(
  'mechanism',
  {
    alpha: ratioParam(0.05, 'False alarm rate (α)', 'Accepted probability of rejecting a good version.', {
      ...risk,
      shownWhen: judgedBy('zTest', 'sprt'),
    }),
    beta: ratioParam(0.05, 'Missed fault rate (β)', 'Accepted probability of passing a bad version.', {
      ...risk,
      shownWhen: judgedBy('sprt'),
    }),
    factor: numberParam(
      2,
      'x',
      'Error rate factor',
      'Maximum ratio of the new version’s error rate to the stable version’s.',
      {
        min: 1,
        max: 10,
        step: 0.1,
        shownWhen: judgedBy('compared'),
      },
    ),
    cusumLimit: numberParam(7, '', 'CUSUM threshold h', 'A check fails once the cumulative sum reaches this value.', {
      min: 1,
      max: 20,
      shownWhen: judgedBy('cusum'),
    }),
    latencyLimit: durationParam(
      0,
      'Response time limit',
      'A higher mean response time fails the check. Version 1 takes 100 ms. 0 disables the limit.',
      {
        valueNames: { 0: 'None' },
        min: 0,
        max: 2000,
        step: 10,
        shownWhen: hasCanaryAnalysis,
      },
    ),
    checkCount: numberParam(
      0,
      '',
      'Check count',
      'Number of checks (Argo: count). Use 0 to check until the rollout ends.',
      {
        min: 0,
        max: 100,
        shownWhen: argoRules,
      },
    ),
    initialDelay: durationParam(
      0,
      'Initial delay',
      'Time until the first check (initialDelay). The simulation waits at least one interval.',
      retainedRange(0, 1200, argoRules),
    ),
    noData: choice(
      'pass',
      'Missing data',
      'How a check with no data or too few samples counts. In Argo, successCondition and failureCondition decide this.',
      {
        pass: ['Pass', 'The release continues without evidence.'],
        inconclusive: ['Inconclusive', 'Counts towards the inconclusive limit, which pauses the release.'],
        fail: ['Fail', 'Counts towards the failure limit.'],
        error: ['Error', 'Counts as a query error. Five in a row abort the release.'],
      },
      { as: 'menu', shownWhen: argoRules },
    ),
    previewAnalysis: toggle(
      true,
      'Pre-promotion analysis',
      'Also runs the analysis during the preview (prePromotionAnalysis).',
      { shownWhen: blueGreen },
    ),
    pauseUnclear: toggle(
      false,
      'Pause when inconclusive',
      'Pauses the release when checks have no verdict or too few samples.',
      { shownWhen: argoRules },
    ),
    inconclusiveLimit: numberParam(
      0,
      '',
      'Inconclusive limit',
      'Inconclusive checks allowed before the release pauses (inconclusiveLimit).',
      {
        min: 0,
        max: 20,
        shownWhen: (set) => set['pauseUnclear'] === true || set['noData'] === 'inconclusive',
      },
    ),
    testCalls: numberParam(0, '/s', 'Test traffic', 'Synthetic requests sent to the preview replica set.', {
      min: 0,
      max: 20,
      shownWhen: blueGreen,
    }),
    router: toggle(
      true,
      'Traffic router',
      'Splits traffic by weight (trafficRouting). Without a router, the pod counts approximate the weight.',
      { restarts: true, shownWhen: canary },
    ),
    shrinkStable: toggle(
      false,
      'Dynamic stable scale',
      'Scales down the stable version as its traffic drops (dynamicStableScale). Saves pods but slows an abort.',
      {
        shownWhen: routedCanary,
      },
    ),
    minReady: durationParam(
      0,
      'Minimum ready time',
      'How long a pod must be ready to count as available (minReadySeconds).',
      secondsRange(0, 300),
    ),
    deadline: durationParam(
      600_000,
      'Progress deadline',
      'Time allowed without progress (progressDeadlineSeconds). Only Flagger rolls back when it expires.',
      {
        ...secondsRange(1, 3600),
        within: (set) => ({ min: Number(set['minReady']) + 1000 }),
      },
    ),
    abortDelay: durationParam(
      30_000,
      'Abort scale-down delay',
      'How long aborted pods run without traffic (abortScaleDownDelaySeconds). 0 retains them indefinitely.',
      secondsRange(0, 600, hasScaleDownDelay),
    ),
    scaleDownDelay: durationParam(
      30_000,
      'Scale-down delay',
      'How long old pods run after a promotion (scaleDownDelaySeconds). A blue-green undo is instant during this time.',
      secondsRange(0, 600, hasScaleDownDelay),
    ),
  },
  { advanced: true },
)

const probes = group('mechanism', {
  startLimit: durationParam(
    0,
    'Startup time limit',
    'How long a new pod may start before its startup or liveness probe kills it: initialDelaySeconds plus ' +
      'periodSeconds for each failure but the last. A slower pod never becomes ready.',
    { ...secondsRange(0, 600), valueNames: { 0: 'None' }, advanced: true },
  ),
  readinessProbe: choice(
    'assumed',
    'Readiness probe',
    'Whether a readiness or startup probe keeps requests from a starting pod. The simulation always has ' +
      'one, so this affects only the breaking points.',
    {
      assumed: ['Assumed', 'No manifest shows the container, so the breaking points say that they assume a probe.'],
      present: ['Present', 'A new pod gets requests only after it has started.'],
      missing: ['Missing', 'A new pod gets requests while it starts, so no load or startup time is known to hold.'],
    },
    { as: 'menu', advanced: true },
  ),
})

const termination = group('mechanism', {
  preStop: durationParam(
    0,
    'Pre-stop delay',
    'How long a deleted pod keeps serving before SIGTERM stops its process (lifecycle.preStop). It should exceed ' +
      'the endpoint removal lag.',
    secondsRange(0, 120),
  ),
  grace: durationParam(
    DEFAULT_GRACE_PERIOD,
    'Termination grace period',
    'Time allowed for a pod to shut down, including its preStop hook (terminationGracePeriodSeconds).',
    secondsRange(0, 300),
  ),
})

export const params = defineParams({
  ...environmentParams,
  ...steps,
  ...checks,
  ...details,
  ...probes,
  ...termination,
  ...endpointParams,
})

export type ReleaseParams = Values<typeof params>

/** Converts lab parameters to the engine's configuration. */
export const toRolloutConfig = (set: ReleaseParams, replicas = set.replicas): RolloutConfig => ({
  ...set,
  replicas,
  surgePods: set.surgePods || undefined,
  unavailablePods: set.unavailablePods || undefined,
  analysed: hasCanaryAnalysis(set),
  initialDelay: flagger(set) ? 0 : set.initialDelay,
  weights: stepWeightParamNames.map((name) => percent(set[name])).filter((value) => value > 0),
  stepWeight: percent(set.stepWeight),
  maxWeight: percent(set.maxWeight),
})

/** Whether a probe kills each new pod before it has started. */
export const isKilledWhileStarting = ({ startLimit, startUp }: ReleaseParams): boolean =>
  startLimit > 0 && startUp > startLimit
