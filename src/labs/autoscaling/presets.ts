import { definePresets } from '../../contract/declare.ts'
import { PLAY } from '../../contract/play.ts'
import type { Preset } from '../../contract/preset.ts'
import type { params } from './params/index.ts'

const playParams: Preset<typeof params>['params'] = {
  loadShape: 'steady',
  rate: 480,
  startInstances: 3,
  minInstances: 2,
  evaluatePeriod: 5000,
  metricPeriod: 5000,
  metricNoise: 0,
  startUp: 15_000,
  termination: 10_000,
  cooldownFrom: 'completion',
  cooldownUp: 12_000,
  cooldownDown: 12_000,
  addStep: 2,
  removeStep: 2,
  lower: 0.35,
  target: 0.7,
  hpaCpu: 0.65,
  hpaDownWindow: 60_000,
  lead: 20_000,
}

/** Built-in scenarios. The first is the default. */
export const presets = definePresets<typeof params>([
  {
    key: 'flapping',
    title: 'No cooldown, slow startup',
    watch: 'Watch the instance count.',
    description: 'Load is steady, yet the autoscaler adds instances until one is ready, then removes too many.',
    params: {
      loadShape: 'steady',
      rate: 1000,
      cooldownUp: 0,
      cooldownDown: 0,
      startUp: 60_000,
      termination: 5000,
      lower: 0.6,
      upper: 0.75,
      removeStep: 3,
      startInstances: 5,
      maxInstances: 30,
    },
    seed: 4,
    speed: 20,
    fault: ['surge'],
    pauseAt: { part: 'decision.applies', times: 18 },
    summary: [
      'The autoscaler flaps under constant load.',
      'It scales again before new instances are ready: **{actions} scaling actions**. With a cooldown it would ' +
        'take {against.actions}.',
    ],
    baseline: { title: 'with a cooldown', set: { cooldownUp: 180_000, cooldownDown: 180_000 } },
    shows: {
      by: 1_200_000,
      parts: { 'machine.exceeds': 15, 'machine.underuses': 5, 'machine.addedFreely': 15, 'machine.removedFreely': 5 },
    },
  },
  {
    key: 'morning',
    title: 'Morning ramp',
    watch: 'Watch the instances follow the morning load.',
    description:
      'The load quadruples over five minutes. Whenever CPU exceeds 80%, the autoscaler adds one instance and ' +
      'starts a cooldown.',
    params: { evaluatePeriod: 5000, metricPeriod: 5000, cooldownUp: 30_000, cooldownDown: 30_000, startUp: 15_000 },
    speed: 20,
    shows: {
      by: 300_000,
      parts: { 'machine.exceeds': 3, 'machine.expires': 2, 'decision.skips': 2, 'decision.between': 3 },
    },
  },
  {
    key: 'hpa',
    title: 'HPA defaults',
    watch: 'Watch the HPA respond to a 10x spike.',
    description:
      'The load is 10x from 1:00 to 4:00. CPU saturates at 100%, so each step at most doubles the replicas. ' +
      'Stabilization then delays scale-down by 5 min.',
    params: {
      policy: 'hpa',
      loadShape: 'spike',
      rate: 250,
      peakFactor: 10,
      period: 60_000,
      spikeTime: 180_000,
      maxInstances: 16,
    },
    seed: 2,
    speed: 20,
    shows: {
      by: 700_000,
      parts: {
        'hpa.applies': 4,
        'hpa.stabilises': 5,
        'hpa.keeps': 3,
        'hpa.limits': 1,
        'machine.exceeds': 3,
        'machine.underuses': 1,
      },
    },
  },
  {
    key: 'spike',
    title: '10x load spike',
    watch: 'Watch requests fail while capacity lags.',
    description:
      'The load is 10x from 1:00 to 4:00. Adding one instance every three minutes is too slow, so most requests fail.',
    params: { loadShape: 'spike', rate: 250, peakFactor: 10, period: 60_000, spikeTime: 180_000, maxInstances: 30 },
    seed: 2,
    speed: 20,
    shows: { by: 300_000, parts: { 'machine.exceeds': 1, 'decision.skips': 8 } },
  },
  {
    key: 'resonance',
    title: 'Scaling out of phase with the load',
    watch: 'Watch capacity rise just as the load falls.',
    description:
      'One load cycle lasts about two cooldowns, so the autoscaler adds instances as the load falls and removes ' +
      'them as it rises.',
    params: {
      loadShape: 'sine',
      rate: 400,
      peakFactor: 3.5,
      period: 390_000,
      addStep: 3,
      removeStep: 3,
      lower: 0.5,
      minInstances: 2,
      startInstances: 4,
      startUp: 45_000,
    },
    seed: 3,
    speed: 50,
    shows: {
      by: 1_800_000,
      parts: { 'machine.exceeds': 3, 'machine.underuses': 3, 'decision.skips': 10, 'machine.expires': 6 },
    },
  },
  {
    key: 'lag',
    title: 'Metric lag',
    watch: 'Watch the autoscaler act on stale metrics.',
    description:
      'The autoscaler settles quickly after a surge at 1:00. From 6:00, metrics lag by three minutes, and the ' +
      'same surge causes sustained oscillation.',
    params: {
      loadShape: 'steady',
      rate: 1500,
      startInstances: 9,
      startUp: 15_000,
      cooldownUp: 30_000,
      cooldownDown: 30_000,
      upper: 0.75,
      lower: 0.55,
      minInstances: 4,
      maxInstances: 30,
    },
    acts: [
      { at: 60_000, do: 'surge', with: { factor: 1.5, lasts: 60_000 } },
      { at: 360_000, set: { metricLag: 180_000 } },
      { at: 600_000, do: 'surge', with: { factor: 1.5, lasts: 60_000 } },
    ],
    seed: 5,
    speed: 50,
    shows: { by: 2_400_000, parts: { 'machine.exceeds': 10, 'machine.underuses': 8 } },
  },
  {
    key: 'predictive',
    title: 'Predictive vs. reactive',
    watch: 'Watch which policy scales ahead of the load.',
    description:
      'The same cyclic load is handled by thresholds, then by a trend forecast from 20:00, then by a seasonal ' +
      'forecast from 40:00.',
    params: {
      loadShape: 'sine',
      rate: 300,
      peakFactor: 6,
      period: 600_000,
      startInstances: 2,
      startUp: 90_000,
      lead: 120_000,
      cooldownUp: 60_000,
      cooldownDown: 60_000,
      addStep: 2,
      lower: 0.5,
    },
    acts: [
      { at: 1_200_000, set: { policy: 'predictive', cooldownUp: 0, cooldownDown: 0 } },
      { at: 2_400_000, set: { forecastBy: 'season' } },
    ],
    seed: 6,
    speed: 100,
    shows: { by: 3_600_000, parts: { 'machine.exceeds': 10, 'machine.underuses': 10, 'decision.above': 20 } },
  },
  {
    key: PLAY,
    title: 'Play',
    description:
      'Three instances serve a steady load. The autoscaler adds or removes two at a time, and each takes 15 s to start.',
    params: playParams,
    speed: 10,
    from: 30_000,
    fault: ['outage'],
    shows: { by: 60_000, parts: { 'decision.between': 10 } },
  },
  {
    key: 'multi-metric',
    title: 'Scaling on three metrics',
    watch: 'Press **Add load surge**, and watch the matching row set the number of instances.',
    description: 'The matrix reads CPU, memory and request rate every 20 s. No cooldown delays its decisions.',
    example: {
      view: 'matrix',
      question: 'How do three metrics make one decision?',
      settings: ['heavyCpu', 'fullMemory', 'manyRequests'],
      isShownBy: ({ policy }) => policy === 'matrix',
    },
    params: {
      ...playParams,
      policy: 'matrix',
      evaluatePeriod: 20_000,
      startUp: 10_000,
      cooldownUp: 0,
      cooldownDown: 0,
    },
    seed: 2,
    speed: 10,
    from: 30_000,
    fault: ['surge'],
    shows: { by: 60_000, parts: { 'decision.between': 2 } },
  },
])
