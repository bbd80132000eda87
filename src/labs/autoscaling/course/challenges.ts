import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params/index.ts'

/** Tuning challenges, each scored across several seeds. */
export const challenges = defineChallenges<typeof params>([
  {
    key: 'day',
    title: 'A day at the lowest cost',
    text:
      'Load follows a daily curve from 300/s to 2,400/s, compressed into six hours. Serve 99% of requests ' +
      'within 500 ms using at most 46 instance-hours.',
    background: 'After a removal, the autoscaler waits for the **scale-down cooldown**.',
    fixed: {
      loadShape: 'daily',
      rate: 300,
      peakFactor: 8,
      period: 21_600_000,
      startUp: 90_000,
      startInstances: 3,
      latencyGoal: 500,
    },
    until: 21_600_000,
    goals: [
      { probe: 'fastShare', atLeast: 0.99 },
      { probe: 'instanceHours', atMost: 46 },
    ],
    controls: ['policy', 'upper', 'lower', 'perInstance', 'lead', 'cooldownUp', 'cooldownDown'],
    screen: { chart: 'load' },
    explain(missed, { policy }) {
      if (missed === 'fastShare' && policy === 'predictive')
        return (
          'Capacity fell behind the load, so requests queued. You plan {perInstance} for an instance that serves ' +
          '250/s, and look {lead} ahead for one that takes 90 s to start.'
        )
      if (missed === 'fastShare')
        return (
          'Capacity fell behind the load, so requests queued. A new instance takes 90 s to start, so keep more spare ' +
          'capacity, or choose a policy that predicts the load.'
        )
      return (
        'Requests were fast enough, but too much capacity was idle. In the chart, you pay for the gap between ' +
        'capacity and load.'
      )
    },
    hint:
      'Idle capacity drives the cost, but higher utilization leaves less time to react. Try the Predictive ' +
      'policy, and compare “Load per instance” with the 250/s that an instance can serve.',
    solution: { policy: 'predictive', perInstance: 220, lead: 120_000, cooldownUp: 0, cooldownDown: 0 },
    explanation:
      'The forecast looks further ahead than an instance takes to start, so capacity arrives before the load. ' +
      'Instances can then run close to their limit.',
  },
  {
    key: 'noise',
    title: 'No flapping on a noisy metric',
    text:
      'The load is steady but the metric is noisy. For 30 minutes, never reverse the scaling direction, serve ' +
      '97% of requests within 500 ms, and use at most 4 instance-hours.',
    background:
      '**Metric aggregation** combines the readings of the last **aggregation window** into the one value that ' +
      'is compared with the thresholds.',
    fixed: {
      loadShape: 'steady',
      rate: 1000,
      metricNoise: 0.3,
      startInstances: 4,
      minInstances: 1,
      maxInstances: 20,
      latencyGoal: 500,
    },
    until: 1_800_000,
    goals: [
      { probe: 'flaps', atMost: 0 },
      { probe: 'fastShare', atLeast: 0.97 },
      { probe: 'instanceHours', atMost: 4 },
    ],
    controls: ['smoothing', 'metricWindow', 'upper', 'lower'],
    screen: { chart: 'cpu' },
    explain(missed, { smoothing }) {
      if (missed === 'flaps' && smoothing === 'last')
        return (
          'The autoscaler acts on single readings. They crossed both thresholds, so it reversed direction although ' +
          'the load never changed.'
        )
      if (missed === 'flaps')
        return (
          'Even aggregated over {metricWindow}, the observed CPU crossed both {upper} and {lower}, so the ' +
          'autoscaler reversed direction.'
        )
      if (missed === 'fastShare')
        return (
          'The first four instances have no spare capacity. ' +
          'The autoscaler added more too late or not at all, so requests queued.'
        )
      return 'The observed CPU kept exceeding {upper}, so the autoscaler added more instances than this load needs.'
    },
    hint: 'A single reading is unreliable. Try “Metric aggregation” and “Aggregation window”.',
    solution: { smoothing: 'mean', metricWindow: 300_000 },
    explanation:
      'Noise cancels out in a five-minute mean, while a real change persists. The cost is that the autoscaler ' +
      'sees that change a few minutes late.',
    further: [
      {
        title: 'If the load falls to 200/s, at most 4 instances are left 30 min later',
        fixed: { startInstances: 6 },
        acts: [{ at: 300_000, set: { rate: 200 } }],
        until: 2_100_000,
        goals: [{ probe: 'desired', atMost: 4 }],
        misses: [
          {
            text: 'The autoscaler ignores the noise, but also a real fall in load: {desired} instances do the work of one.',
          },
        ],
      },
      {
        title: 'If it rises to 1,800/s, at least 8 run 15 min later',
        fixed: { startInstances: 6 },
        acts: [{ at: 1_800_000, set: { rate: 1800 } }],
        until: 2_700_000,
        goals: [{ probe: 'desired', atLeast: 8 }],
        misses: [
          {
            text: 'The autoscaler ignores the noise, but follows a real rise in load too slowly, so requests fail.',
          },
        ],
      },
    ],
  },
  {
    key: 'spike',
    title: 'Survive the spike',
    text:
      'After one minute, the load rises tenfold for five minutes. Serve 90% of requests using at most 1.6 ' +
      'instance-hours in 15 minutes.',
    background:
      'The **scale-up step** and the **scale-down step** are the instances added or removed at once. Each ' +
      'removal starts a **scale-down cooldown**.',
    fixed: {
      loadShape: 'spike',
      rate: 200,
      peakFactor: 10,
      period: 60_000,
      spikeTime: 300_000,
      startUp: 20_000,
      startInstances: 2,
      capacity: 250,
      patience: 10_000,
      queueRoom: 5000,
    },
    until: 900_000,
    goals: [
      { probe: 'servedShare', atLeast: 0.9 },
      { probe: 'instanceHours', atMost: 1.6 },
    ],
    controls: ['addStep', 'removeStep', 'cooldownUp', 'cooldownDown'],
    screen: { chart: 'load' },
    explain(missed) {
      if (missed === 'servedShare')
        return (
          'The spike needs eight instances. With steps of {addStep} and a scale-up cooldown of {cooldownUp}, ' +
          'capacity was below the load for too long, so requests failed.'
        )
      return (
        'Too many instances ran for too long. They are added {addStep} at a time, and removed {removeStep} at a ' +
        'time with a cooldown of {cooldownDown}.'
      )
    },
    hint: 'A three-minute cooldown lasts for most of the spike. Use larger steps and shorter cooldowns.',
    solution: { addStep: 10, removeStep: 5, cooldownUp: 30_000, cooldownDown: 15_000 },
    explanation:
      'One large step covers the spike after a single startup time. Large, frequent removals then end the cost ' +
      'soon after the load falls.',
    further: [
      {
        title: 'Serve 80% of requests if the spike is twice as high',
        fixed: { peakFactor: 20 },
        acts: [],
        until: 420_000,
        goals: [{ probe: 'servedShare', atLeast: 0.8 }],
        misses: [
          {
            text: 'These settings fit one size of spike. A higher one needs 16 instances, which did not arrive in time.',
          },
        ],
      },
    ],
  },
])
