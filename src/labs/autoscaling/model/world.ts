import type { Millis } from '../../../base/units.ts'
import { parseTrace, type Trace } from '../../../contract/trace.ts'
import type { HasDesignSlot } from '../../../design/driver.ts'
import { type Autoscaler, type AutoscalerConfig, createAutoscaler } from '../../../engines/autoscaling/autoscaler.ts'
import { createFleet, type Fleet } from '../../../engines/autoscaling/fleet.ts'
import { createMetricHistory, type MetricHistory } from '../../../engines/autoscaling/history.ts'
import type { HpaEvaluation } from '../../../engines/autoscaling/hpa/hpa.ts'
import type { MetricSpec } from '../../../engines/autoscaling/hpa/spec.ts'
import type { MetricReading } from '../../../engines/autoscaling/reading.ts'
import { createReadingLog } from '../../../kits/control/readings.ts'
import { createTimerState, type HasTimers } from '../../../kits/control/timer.ts'
import { createTracking, type Tracking } from '../../../kits/tracking.ts'
import type { SimContext } from '../../../sim/model.ts'
import type { ScalingParams } from '../params/index.ts'
import { RETAINED_SAMPLES } from '../params/metrics.ts'
import { autoscalerConfig, instanceLimits } from './config.ts'
import { createDecisionLog, type DecisionLog } from './decision-log.ts'
import type { RandomStreamName, ScalingEvent } from './events.ts'
import { createHpaAudit, type HpaAudit } from './hpa-audit.ts'
import { createInstanceHistory, type InstanceHistory } from './instance-history.ts'
import { createLatencyHistogram, type LatencyHistogram } from './latency.ts'
import { createTraffic, type Traffic } from './traffic.ts'

/** Sentinel timestamp for something that has not happened. */
export const NEVER: Millis = -1

export type ScalingContext = SimContext<ScalingParams, ScalingEvent, RandomStreamName>

/** Event numbers and timestamps used to link causes to effects and to avoid duplicate timers. */
export interface ScalingEventRefs {
  /** Event numbers of the last load surge and the last loss of instances. */
  surge: number
  loss: number
  /** Event number and time of the last scaling action. */
  action: number
  actionAt: Millis
  /** Instance counts before and after the last action. */
  from: number
  to: number
  /** Index of the last action in the decision log. */
  decisionIndex: number
  /** Index of the first evaluation after the last manual scaling, or -1. */
  manualIndex: number
  /** Index of the first evaluation by the selected policy. */
  policyIndex: number
  /** Time of the last loss of instances. */
  lossAt: Millis
  /** Time of the last crash. */
  crashAt: Millis
  /** Due time of the scheduled phase change event. */
  stage: Millis
  /** Due time of the scheduled cooldown timer. */
  timer: Millis
}

/** State tracked independently of the engine for the invariant checks. */
export interface ScalingAudit {
  /** Number of actions taken during a cooldown or while another action was in progress. */
  cooldownViolations: number
  /** When the last action's cooldown started. */
  cooldownFrom: Millis
  cooldown: Millis
  unfinished: boolean
  /** The instance count was manually set outside the limits and has not been corrected yet. */
  manualOverride: boolean
}

/** The last HPA evaluation with its metric specs. `at` is `NEVER` before the first evaluation. */
export interface HpaSnapshot extends HpaEvaluation {
  readonly specs: readonly MetricSpec[]
}

const unseen: HpaSnapshot = {
  evaluation: 0,
  at: NEVER,
  current: 0,
  metrics: [],
  specs: [],
  chosen: -1,
  recommended: NaN,
  stabilized: NaN,
  lowest: NaN,
  highest: NaN,
  limit: NaN,
  desired: 0,
  reason: 'DesiredWithinRange',
}

const measured = {
  /** Duration over which the sample was averaged. */
  window: new Float64Array(),
  cpu: new Float64Array(),
  memory: new Float64Array(),
  /** Requests per second per serving instance. */
  each: new Float64Array(),
}

/** Each metric sample has independent noise for this many pods. */
export const POD_NOISE_SLOTS = 128

const meter = (now: Millis) => ({
  rounds: createReadingLog(measured, RETAINED_SAMPLES),
  /** Noise multiplier per sample and pod, or NaN if that pod's metric is missing. */
  factors: new Float32Array(RETAINED_SAMPLES * POD_NOISE_SLOTS),
  arrived: 0,
  work: 0,
  availableWork: 0,
  at: now,
})

/** Collected metric samples and the traffic totals at the last collection. */
export type MetricSamples = ReturnType<typeof meter>

/** Copies the settings that an evaluation's explanation quotes, because they can change before it is read. */
export function copyAppliedSettings(params: ScalingParams) {
  const { disableScaleIn, hpaDownWindow, hpaUpWindow, memoryAtRest, podMemory, policy } = params
  const { min, max } = instanceLimits(params)
  return { disableScaleIn, hpaDownWindow, hpaUpWindow, memoryAtRest, podMemory, policy, min, max }
}

type AppliedSettings = Readonly<ReturnType<typeof copyAppliedSettings>>

/** Complete simulation state of the autoscaling lab. */
export interface ScalingWorld extends HasTimers<'sample' | 'evaluate' | 'crash'>, HasDesignSlot {
  /** Built-in autoscaler that runs alongside the user's design for comparison. */
  reference?: Autoscaler
  config: AutoscalerConfig
  trace: Trace
  readonly fleet: Fleet
  /** The instances that were already running at the start. */
  readonly initialInstances: number
  readonly instanceHistory: InstanceHistory
  readonly traffic: Traffic
  /** Its id is the request's number among all that have entered the queue, or `NOT_QUEUED`. */
  readonly tracking: Tracking
  readonly latency: LatencyHistogram
  readonly meter: MetricSamples
  readonly history: MetricHistory
  autoscaler: Autoscaler
  readonly hpaAudit: HpaAudit
  lastHpaEvaluation: HpaSnapshot
  readonly decisionLog: DecisionLog
  /** The settings that applied to the last evaluation, and to the last one that changed the count. */
  evaluatedWith: AppliedSettings
  actedWith: AppliedSettings
  /** Metrics passed to the last evaluation. */
  observed: MetricReading
  readonly surge: { factor: number; until: Millis }
  readonly audit: ScalingAudit
  readonly marks: ScalingEventRefs
}

const marks = (): ScalingEventRefs => ({
  surge: 0,
  loss: 0,
  action: NEVER,
  actionAt: NEVER,
  from: 0,
  to: 0,
  decisionIndex: 0,
  manualIndex: -1,
  policyIndex: 0,
  lossAt: NEVER,
  crashAt: NEVER,
  stage: NEVER,
  timer: NEVER,
})

const createAudit = (): ScalingAudit => ({
  cooldownViolations: 0,
  cooldownFrom: NEVER,
  cooldown: 0,
  unfinished: false,
  manualOverride: false,
})

/** Creates the initial simulation state. */
export function createWorld(params: ScalingParams, now: Millis): ScalingWorld {
  const config = autoscalerConfig(params)
  const { min, max } = instanceLimits(params)
  const fleet = createFleet(Math.max(min, Math.min(max, params.startInstances)), now)
  return {
    config,
    trace: parseLoadTrace(params),
    fleet,
    initialInstances: fleet.launched,
    instanceHistory: createInstanceHistory(fleet),
    traffic: createTraffic(now),
    tracking: createTracking(),
    latency: createLatencyHistogram(),
    meter: meter(now),
    history: createMetricHistory(),
    autoscaler: createAutoscaler(config, now),
    hpaAudit: createHpaAudit(),
    lastHpaEvaluation: unseen,
    decisionLog: createDecisionLog(),
    evaluatedWith: copyAppliedSettings(params),
    actedWith: copyAppliedSettings(params),
    observed: { cpu: NaN, memory: NaN, rps: NaN },
    surge: { factor: 1, until: 0 },
    audit: createAudit(),
    marks: marks(),
    timers: { sample: createTimerState(), evaluate: createTimerState(), crash: createTimerState() },
  }
}

/** Parses the load trace parameter, which has already been validated. */
export const parseLoadTrace = ({ trace }: ScalingParams): Trace => parseTrace(trace) ?? { times: [], rates: [] }
