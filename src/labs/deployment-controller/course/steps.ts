import type { Lesson } from '../../../contract/lesson-step.ts'
import type { Baseline } from '../../../contract/preset.ts'
import type { params } from '../params/index.ts'

type P = typeof params

const healthy = { newErrors: 0.005 }
/** Both versions are equally good, with an error rate just below the default limit. */
const noisy = { oldErrors: 0.04, newErrors: 0.04 }
const rollingUpdate: Baseline<P> = { title: 'with a rolling update', set: { strategy: 'rolling' } }
const faultyVersion: Baseline<P> = { title: 'with a version that fails 10%', set: { newErrors: 0.1 } }

const failedChecks = { label: 'Failed checks', probe: 'badChecks', note: '' }
const releaseTime = { label: 'Release time', probe: 'untilDone', note: 'until promoted' }

/** The screen of a step that draws the baseline above its own run. */
const beside = (compare: string) => ({ compare, pictureHeight: 180 })

export const lesson: Lesson<P> = {
  goal:
    'Explain how a canary limits the damage of a bad release, and tune its analysis against ' +
    'false alarms and late faults.',
  steps: [
    {
      key: 'parts',
      title: 'Replace a running service',
      text:
        'A service runs as {replicas} identical instances, called **pods**. A [deployment controller](controller) ' +
        'replaces [version 1](version1) with [version 2](version2) while [users](users) keep sending requests. In a ' +
        '**rolling update**, it removes old pods as new ones become ready.',
      scenario: { set: { ...healthy, strategy: 'rolling' } },
      from: 5000,
      speed: 5,
      pauseAt: { probe: 'available2', atLeast: 5 },
      screen: { metrics: ['hurt'], chart: 'share' },
      result:
        'Version 2 now has {available2} ready pods and {share} of the [traffic](traffic). Both versions fail ' +
        '{oldErrors} of requests, which is normal here. **Affected users** counts only the additional failures that ' +
        'a release causes, and there are none.',
      claims: [
        { state: 'machine.progressing' },
        { value: 'hurt', equals: 0 },
        { value: 'newErrors', equals: 'oldErrors' },
      ],
    },
    {
      key: 'rolling',
      title: 'Version 2 has a bug',
      text:
        'This time [version 2](version2) fails {newErrors} of its requests. Its pods start normally and pass their ' +
        '**readiness probe**, a test that a pod can accept traffic.',
      scenario: { set: { strategy: 'rolling' } },
      from: 5000,
      speed: 10,
      pauseAt: { at: 70_000 },
      screen: { metrics: ['hurt'], chart: 'hurt', series: ['hurt'] },
      prediction: {
        question: 'What does the controller do about the errors?',
        options: [
          {
            label: 'It returns to version 1',
            claims: [{ value: 'rolledBack', equals: 1 }],
            feedback: 'A rolling update never looks at error rates, and it never returns to the old version by itself.',
          },
          {
            label: 'It ignores them and completes the release',
            claims: [{ value: 'promoted', equals: 1 }],
            feedback: 'It checks only that the new pods are ready, and they are.',
          },
          {
            label: 'It stops after the first few pods',
            claims: [{ value: 'share', above: 0, below: 1 }],
            feedback: 'It would stop if the new pods never became ready, but a ready pod can still return errors.',
          },
        ],
      },
      result:
        'The controller reports [Stable](machine.stable), and the bug receives all traffic. **{hurt} users** have ' +
        'been [affected](affected). That number grows until an operator **rolls back** to version 1.',
      claims: [{ state: 'machine.stable' }, { value: 'share', equals: 1 }, { value: 'hurt', above: 500 }],
    },
    {
      key: 'canary',
      title: 'Try it on a few users first',
      text:
        'A **canary** release first sends the new version only {weight1} of the [traffic](traffic), its **weight**. ' +
        'Every {interval}, a **[check](checks)** compares its error rate with a limit of {limit}. If more than ' +
        '{failureLimit} checks fail, the controller [aborts](machine.fails) the release.',
      scenario: {},
      from: 5000,
      speed: 10,
      pauseAt: { part: 'machine.restores' },
      baseline: rollingUpdate,
      screen: { ...beside('With a canary'), metrics: ['hurt', 'untilBack'], chart: 'hurt', series: ['hurt'] },
      stepThrough: 'The same bug is released at 10 s. Step through the transitions until it is rolled back.',
      captionExplains: true,
      result:
        'After {badChecks} failed checks, the controller [rolled back](machine.degraded) by itself. **{hurt} users ' +
        'were affected instead of {against.hurt}**, because most requests never reached version 2.',
      claims: [
        { value: 'rolledBack', equals: 1 },
        { value: 'hurt', below: 'against.hurt', factor: 0.1 },
      ],
    },
    {
      key: 'weight',
      title: 'Limit the damage',
      text:
        'This canary starts with {weight1} of the [traffic](traffic). The controller needs three failed ' +
        '[checks](checks) to roll back, and until then the bug reaches that share of the users.',
      scenario: { set: { weight1: 0.5 } },
      from: 5000,
      speed: 10,
      pauseAt: { at: 49_000 },
      baseline: rollingUpdate,
      screen: { ...beside('With a canary at {weight1}'), metrics: ['hurt'], chart: 'hurt', series: ['hurt'] },
      controls: [{ param: 'weight1', min: 0.05, max: 0.5, step: 0.05 }],
      turn: {
        goal: 'Drag the [weight](rules) until fewer than 60 users are affected just before the third check.',
        hint: 'The checks take the same time at any weight, so the number of affected users is proportional to it.',
        solution: { set: { weight1: 0.05 } },
        misses: [
          {
            when: [{ value: 'hurt', atLeast: 120 }],
            text: '{hurt} users are affected. At a weight of {weight1}, the trial itself is an outage.',
            example: {},
          },
          {
            when: [{ value: 'hurt', atLeast: 60 }],
            text: 'Still {hurt} users. A bug this obvious fails its checks with less than {weight1} of the traffic.',
            example: { set: { weight1: 0.2 } },
          },
        ],
      },
      result:
        '**{hurt} users are affected instead of {against.hurt}.** A weight of {weight1} is enough: {badChecks} ' +
        'checks have already failed.',
      claims: [
        { value: 'hurt', below: 60 },
        { value: 'badChecks', atLeast: 2 },
      ],
    },
    {
      key: 'cost',
      title: 'The cost is time and capacity',
      text:
        'A healthy version must pass the same checks. The controller raises its weight from {weight1} to {weight2} ' +
        'to {weight3}, and **pauses** for {pause} at each. Then it **[promotes](machine.promoting)** version 2, ' +
        'which gives it all traffic and ends the checks.',
      scenario: { set: healthy },
      from: 5000,
      speed: 20,
      pauseAt: { part: 'machine.completes' },
      baseline: rollingUpdate,
      screen: { ...beside('With a canary'), metrics: [releaseTime, 'extraPods'], chart: 'share' },
      result:
        'The release took **{untilDone} instead of {against.untilDone}**. It also needed {extraPods} extra pods, ' +
        'because [version 1](version1) stays at full size to allow an immediate rollback.',
      claims: [
        { value: 'untilDone', above: 'against.untilDone', factor: 4 },
        { value: 'extraPods', above: 'against.extraPods' },
      ],
    },
    {
      key: 'false-alarm',
      title: 'A mistake: a limit close to normal',
      text:
        'This service normally fails {oldErrors} of its requests, and [version 2](version2) is exactly as good. The ' +
        'error limit is still {limit}. At first, each [check](checks) sees only about 50 responses.',
      scenario: { set: noisy },
      from: 5000,
      speed: 10,
      pauseAt: { at: 55_000 },
      screen: { metrics: [failedChecks], chart: 'errors', series: ['errors2', 'true2'] },
      prediction: {
        question: 'What happens to this healthy release?',
        options: [
          {
            label: 'It is rolled back',
            claims: [{ value: 'rolledBack', equals: 1 }],
            feedback: 'Two errors in 50 responses are expected. Three are common, and that is already 6%.',
          },
          {
            label: 'It continues, because it is below the limit',
            claims: [{ value: 'rolledBack', equals: 0 }],
            feedback: 'Its true error rate is below the limit, but a small sample varies by chance.',
          },
        ],
      },
      why: { question: 'Why was it rolled back?', part: 'machine.fails' },
      result:
        'By chance, {badChecks} checks measured more than {limit}. Rolling back a healthy ' +
        'version is a **false alarm**.',
      claims: [
        { value: 'rolledBack', equals: 1 },
        { value: 'newErrors', equals: 'oldErrors' },
      ],
    },
    {
      key: 'limit',
      title: 'Tell a bug from chance',
      text:
        'The same [checks](checks) judge two releases. One version fails 10% of its requests. The other is ' +
        'healthy and fails the usual {oldErrors}.',
      scenario: { set: noisy },
      from: 5000,
      speed: 50,
      pauseAt: { at: 280_000 },
      baseline: faultyVersion,
      screen: { ...beside('With a healthy version'), metrics: [failedChecks, 'hurt'], chart: 'share' },
      controls: [{ param: 'limit', min: 0.05, max: 0.15, step: 0.01 }],
      turn: {
        goal: 'Drag the [error limit](limit) to where it rolls back the faulty version and promotes the healthy one.',
        hint: 'Leave room for chance above the normal error rate, but stay below that of the faulty version.',
        solution: { set: { limit: 0.08 } },
        misses: [
          {
            when: [{ value: 'rolledBack', equals: 1 }],
            text:
              'A false alarm: the healthy version exceeded {limit} in {badChecks} checks by ' +
              'chance, and was rolled back.',
            example: {},
          },
          {
            when: [{ value: 'against.rolledBack', equals: 0 }],
            text:
              'The faulty version exceeded {limit} too rarely to be rolled back. It has ' +
              'affected {against.hurt} users.',
            example: { set: { limit: 0.15 } },
          },
        ],
      },
      result:
        '**Both verdicts are right**, and the faulty version was rolled back after {against.untilBack}. The price is ' +
        'that a bug well below {limit} now passes.',
      claims: [
        { value: 'promoted', equals: 1 },
        { value: 'against.rolledBack', equals: 1 },
      ],
    },
    {
      key: 'evidence',
      title: 'Accumulate evidence',
      text:
        'A fixed limit judges each small sample alone. **CUSUM** (cumulative sum) keeps one score across all ' +
        '[checks](checks): errors raise it, and successes lower it. You give it the error rates of a good version, ' +
        'here {goodErrors}, and of a bad one, here {limit}.',
      scenario: { set: { ...noisy, judge: 'cusum', failureLimit: 0, goodErrors: 0.04, limit: 0.1 } },
      from: 5000,
      speed: 20,
      pauseAt: { at: 280_000 },
      baseline: faultyVersion,
      screen: { ...beside('With a healthy version'), metrics: [failedChecks], chart: 'evidence' },
      result:
        'In the chart, the healthy version’s score stayed low, so it was **promoted**. The faulty version’s score ' +
        'reached the threshold, and it was rolled back after {against.untilBack}. CUSUM rarely fails a check by ' +
        'chance, so one failed check is enough.',
      claims: [
        { value: 'promoted', equals: 1 },
        { value: 'badChecks', equals: 0 },
        { value: 'against.rolledBack', equals: 1 },
      ],
    },
    {
      key: 'late',
      title: 'A fault that starts late',
      text:
        'Some bugs, such as memory leaks, take time to appear. [Version 2](version2) is healthy at first, and later ' +
        'fails {leakTo} of its requests. The canary holds each of its three weights for {pause}.',
      scenario: { preset: 'leak', set: { leakAfter: 30_000 } },
      from: 5000,
      speed: 100,
      pauseAt: { at: 540_000 },
      screen: { metrics: ['hurt'], chart: 'hurt', series: ['hurt'] },
      controls: [{ param: 'leakAfter', min: 30_000, max: 420_000, step: 30_000 }],
      turn: {
        goal:
          'Drag the [delayed fault onset](rules) later, until the canary misses it and ' +
          'version 2 gets all the traffic.',
        hint: '[Checks](checks) run only during the release. Add up its pauses, and the time that pods need to start.',
        solution: { set: { leakAfter: 300_000 } },
        misses: [
          {
            when: [
              { value: 'rolledBack', equals: 1 },
              { value: 'hurt', below: 60 },
            ],
            text:
              'The leak began while the checks were running, so it was rolled back after {untilBack}. Only ' +
              '{hurt} users were affected.',
            example: {},
          },
          {
            when: [{ value: 'rolledBack', equals: 1 }],
            text:
              'The weight had already risen, so {hurt} users were affected. But the checks were still running, and ' +
              'rolled back after {untilBack}.',
            example: { set: { leakAfter: 150_000 } },
          },
        ],
      },
      result:
        'Version 2 was promoted after {untilDone}, which ended the checks. **{hurt} users** have been affected, and ' +
        'nothing will roll it back.',
      claims: [
        { value: 'promoted', equals: 1 },
        { value: 'share', equals: 1 },
      ],
    },
    {
      key: 'pauses',
      title: 'Watch for long enough',
      text:
        'This leak appears {leakAfter} after the release. The [controller](controller) can catch it only while the ' +
        'release is still [progressing](machine.progressing), and each of the three weights lasts one pause.',
      scenario: { preset: 'leak' },
      from: 5000,
      speed: 100,
      pauseAt: { at: 600_000 },
      baseline: { title: 'with the original pauses', set: { pause: 60_000 } },
      screen: { metrics: ['hurt'], chart: 'hurt', series: ['hurt'] },
      controls: [{ param: 'pause', min: 30_000, max: 300_000, step: 30_000 }],
      turn: {
        goal: 'Drag the [length of each pause](rules) until the canary rolls the leak back.',
        hint: 'The three pauses must outlast the leak’s onset and three checks, which take {interval} each.',
        solution: { set: { pause: 180_000 } },
        misses: [
          {
            when: [{ value: 'untilDone', atMost: 'leakAfter' }],
            text:
              'Version 2 was promoted after {untilDone}, before the leak appeared. {hurt} ' +
              'users have been affected.',
            example: {},
          },
          {
            when: [{ value: 'promoted', equals: 1 }],
            text:
              'Close: {badChecks} checks failed, but version 2 was promoted after ' +
              '{untilDone}, before a third could.',
            example: { set: { pause: 120_000 } },
          },
        ],
      },
      result:
        '**{hurt} users were affected instead of {against.hurt}.** In exchange, every good release now ' +
        'needs three pauses of {pause}.',
      claims: [{ value: 'rolledBack', equals: 1 }],
    },
  ],
}
