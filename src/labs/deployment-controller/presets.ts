import { definePresets } from '../../contract/declare.ts'
import { PLAY } from '../../contract/play.ts'
import type { Preset } from '../../contract/preset.ts'
import type { params } from './params/index.ts'

export const releaseAction = { at: 10_000, do: 'release' }
const again = (at: number, set: Preset<typeof params>['params']) => [
  { at, set },
  { ...releaseAction, at },
]
export const largerSampleParams = { minSamples: 50, window: 60_000 }
const oneStep = { weight2: 0, weight3: 0, pause: 300_000, failureLimit: 0 }

/** Common preset fields: release at 10 s and pause at `part`, which must be reached within `by` seconds. */
const releasePreset = (key: string, title: string, part: string, by: number) =>
  ({
    key,
    title,
    acts: [releaseAction],
    seed: 1,
    speed: 10,
    pauseAt: { part },
    shows: { by: by * 1000, parts: { [part]: 1 } },
  }) as const

export const presets = definePresets<typeof params>([
  {
    ...releasePreset('caught', 'Caught early', 'machine.fails', 60),
    watch: 'Watch a canary catch a bad release.',
    description:
      'Version 2 fails 20% of requests. It starts as a canary, a trial on 5% of the traffic, and the third failed' +
      ' check rolls it back.',
    params: { newErrors: 0.2 },
    seed: 8,
    fault: ['release'],
    summary: [
      'The canary was rolled back after {untilBack}.',
      '**{hurt} users** were affected, excluding errors that version 1 would also have returned. A rolling update' +
        ' would have affected {against.hurt} by now, and would continue.',
    ],
    baseline: { title: 'with a rolling update', set: { strategy: 'rolling' } },
  },
  {
    ...releasePreset('rolling', 'A rolling update', 'machine.completes', 80),
    watch: 'Watch a bad version pass its readiness probes.',
    description:
      'A rolling update releases a version that fails 20% of requests. Its pods are ready, so it receives all ' +
      'traffic until an operator undoes it after 5 min.',
    params: { strategy: 'rolling', newErrors: 0.2 },
    acts: [releaseAction, { at: 310_000, do: 'undo' }],
    speed: 20,
    summary: [
      'Successfully rolled out.',
      'Every pod is ready after {untilDone}, and **{hurt} users** have already been affected.',
    ],
  },
  {
    ...releasePreset('flagger', 'Flagger, once a minute', 'machine.fails', 430),
    watch: 'Watch the minute after the fifth failed check.',
    description:
      'Flagger adds 10% per minute with a threshold of 5. It holds the weight while checks fail and rolls back ' +
      'one interval after the fifth failure.',
    params: { strategy: 'flagger', newErrors: 0.2, interval: 60_000, window: 60_000, failureLimit: 4 },
    speed: 20,
    summary: [
      'Rolled back after {untilBack}.',
      '**{hurt} users** were affected during five failed checks and one further interval.',
    ],
  },
  {
    ...releasePreset('too-little', 'Too little traffic', 'machine.fails', 99),
    watch: 'Watch a good version get rolled back.',
    description:
      'One error in ten responses is a 10% error rate. At 100 s the same version is released again with a ' +
      'minimum sample size of 50.',
    params: { ...oneStep, arrivalRate: 10, weight1: 0.1, pause: 120_000 },
    acts: [releaseAction, ...again(100_000, largerSampleParams)],
    seed: 8,
    summary: ['A good version was rolled back.', 'It is as good as version 1, but the check had **too few samples**.'],
  },
  {
    ...releasePreset('stuck', 'Never ready', 'machine.stalls', 620),
    watch: 'Watch what happens at the deadline.',
    description:
      'Two old pods are removed immediately, and no new pod becomes ready. After 10 min Kubernetes reports the ' +
      'stall but takes no action.',
    params: { strategy: 'rolling', neverReady: true, arrivalRate: 180 },
    speed: 50,
    summary: [
      'The progress deadline does not trigger a rollback.',
      '**{refused} requests** were rejected, compared with {against.refused} when all pods stay available.',
    ],
    baseline: { title: 'with max unavailable 0', set: { unavailable: 0 } },
  },
  {
    ...releasePreset('leak', 'A slow leak', 'machine.completes', 400),
    watch: 'Watch the errors after the promotion.',
    description:
      'Version 2 degrades 400 s after its release. With 1 min pauses it is already promoted by then; with 3 ' +
      'min pauses it is still being analysed.',
    params: { leakAfter: 400_000 },
    speed: 50,
    pauseAt: { at: 600_000 },
    summary: [
      'Promoted before the leak appeared.',
      '**{hurt} users** have been affected so far. Longer pauses limit this to {against.hurt}.',
    ],
    baseline: { title: 'with pauses of 3 min', set: { pause: 180_000 } },
  },
  {
    ...releasePreset('blue-green', 'Blue-green', 'machine.fails', 80),
    watch: 'Watch all traffic switch at once.',
    description:
      'Ten new pods start in preview. Then all traffic goes to the bad version until the first check switches it back.',
    params: { strategy: 'blueGreen', newErrors: 0.2, interval: 5000, failureLimit: 0 },
    summary: [
      'Switched back at the first check.',
      '**{hurt} users** were affected during {interval} of full traffic. The release needed {mostPods} pods.',
    ],
  },
  {
    ...releasePreset('peeking', 'Checking too often', 'machine.fails', 200),
    watch: 'Watch repeated testing cause a false alarm.',
    description:
      'Both versions fail 1% of requests. A z test at the 5% level runs every 10 s. At 200 s the same version ' +
      'is released again with SPRT.',
    params: { ...oneStep, weight1: 0.2, judge: 'zTest', oldErrors: 0.01, newErrors: 0.01 },
    acts: [releaseAction, ...again(200_000, { judge: 'sprt', goodErrors: 0.01, limit: 0.02 })],
    speed: 20,
    seed: 8,
    shows: { by: 560_000, parts: { 'machine.fails': 1, 'machine.completes': 1 } },
    summary: [
      'A false alarm.',
      'After {goodChecks} passed checks, one failed by chance. **Every check raises the false alarm rate.**',
    ],
  },
  {
    ...releasePreset('slow', 'Slow, then no metrics', 'machine.errs', 160),
    watch: 'Watch the checks continue during a pause.',
    description:
      'A slow version is paused manually but is still rolled back. Its fix is released while monitoring is down.',
    params: { slowdown: 3, latencyLimit: 200 },
    acts: [releaseAction, { at: 35_000, do: 'pause' }, ...again(100_000, { slowdown: 1, missing: 1 })],
    summary: [
      'The fix was rolled back too.',
      'The fix was healthy, but **five consecutive query errors** abort a release.',
    ],
  },
  {
    ...releasePreset('stale-endpoints', '502s during a rollout', 'machine.completes', 100),
    watch: 'Watch requests reach pods that have stopped.',
    description:
      'A rolling update replaces three pods with a healthy version. The load balancer routes to each deleted pod ' +
      'for another 20 s, but its preStop hook keeps it serving for only 5 s.',
    params: { strategy: 'rolling', replicas: 3, arrivalRate: 30, endpointLag: 20_000, preStop: 5000 },
    pauseAt: { at: 90_000 },
    summary: [
      'A healthy release caused errors.',
      '**{badGateway} requests** reached a stopped pod and got a 502. A preStop hook that outlasts the lag ' +
        'reduces this to {against.badGateway}.',
    ],
    baseline: { title: 'with a preStop hook of 25 s', set: { preStop: 25_000 } },
  },
  {
    key: PLAY,
    title: 'Play',
    description:
      'A pipeline releases one healthy version after another as a canary. Each promoted version becomes version 1 ' +
      'for the next release.',
    params: {
      releaseGap: 25_000,
      countsRejections: true,
      arrivalRate: 30,
      replicas: 4,
      capacity: 25,
      oldErrors: 0,
      newErrors: 0,
      weight1: 0.25,
      weight2: 0.5,
      weight3: 0.75,
      pause: 30_000,
      preview: 10_000,
      limit: 0.01,
      interval: 5000,
      failureLimit: 1,
      startUp: 5000,
      abortDelay: 5000,
      scaleDownDelay: 0,
    },
    speed: 10,
    from: 20_000,
    fault: ['breakVersion', 'fixVersion'],
    shows: { by: 300_000, parts: { 'machine.completes': 2 } },
  },
])
