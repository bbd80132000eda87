import type { Lesson } from '../../../contract/lesson-step.ts'
import type { params } from '../params/index.ts'

const healthy = { newErrors: 0.005 }
/** Both versions are equally good, with an error rate just below the default limit. */
const noisy = { oldErrors: 0.04, newErrors: 0.04 }
const cusum = { judge: 'cusum', failureLimit: 0 } as const

export const lesson: Lesson<typeof params> = {
  goal:
    'Explain how a canary limits the damage of a bad release, and tune its analysis against false alarms and late ' +
    'faults.',
  steps: [
    {
      key: 'parts',
      title: 'Replace a running service',
      text:
        'A service runs as {replicas} identical instances, called **pods**. A **deployment controller** replaces ' +
        'version 1 with version 2 while users keep sending requests. In a **rolling update**, it starts a few new ' +
        'pods and removes old ones as the new ones become ready.',
      scenario: { set: { ...healthy, strategy: 'rolling' } },
      from: 5000,
      speed: 5,
      pauseAt: { probe: 'available2', atLeast: 5 },
      screen: { metrics: ['hurt'], chart: 'share' },
      controls: ['strategy'],
      result:
        'Version 2 now has {available2} ready pods and {share} of the traffic. Both versions fail {oldErrors} of ' +
        'requests, which is normal for this service. “Affected users” counts only the **additional** failures that a ' +
        'release causes, and there are none.',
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
        'This time version 2 fails {newErrors} of its requests. Its pods start normally and pass their **readiness ' +
        'probe**, a check that a pod can accept traffic. The controller performs the same rolling update.',
      scenario: { set: { strategy: 'rolling' } },
      from: 5000,
      speed: 10,
      pauseAt: { at: 70_000 },
      screen: { metrics: ['hurt'], chart: 'hurt' },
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
            feedback:
              'The controller would stop if the new pods never became ready, but a ready pod can still return errors.',
          },
        ],
      },
      result:
        'The release completed in {untilDone}, and the bug now receives all traffic. **{hurt} users** have been ' +
        'affected, and that number will grow until an operator notices and **rolls back** to version 1.',
      claims: [
        { value: 'share', equals: 1 },
        { value: 'hurt', above: 500 },
      ],
    },
    {
      key: 'canary',
      title: 'Try it on a few users first',
      text:
        'A **canary** release first sends the new version a small percentage of the traffic, its **weight**, here ' +
        '{weight1}. Every {interval}, a **check** compares its error rate with the “Error limit” of {limit}. The ' +
        '“Failure limit” allows {failureLimit} failed checks, and one more causes a rollback.',
      scenario: {},
      from: 5000,
      speed: 10,
      pauseAt: { at: 70_000 },
      baseline: { title: 'with a rolling update', set: { strategy: 'rolling' } },
      screen: { metrics: ['hurt', 'untilBack'], chart: 'errors' },
      controls: ['weight1', 'limit', 'failureLimit'],
      result:
        'After {badChecks} failed checks, the controller rolled the same bug back by itself, {untilBack} after the ' +
        'release. **{hurt} users** were affected instead of {against.hurt}, because most requests never reached ' +
        'version 2.',
      claims: [
        { value: 'rolledBack', equals: 1 },
        { value: 'hurt', below: 'against.hurt', factor: 0.1 },
      ],
    },
    {
      key: 'cost',
      title: 'The cost is time and capacity',
      text:
        'A healthy version must pass the same checks. The controller raises its weight from {weight1} to {weight2} ' +
        'to {weight3}, and holds each weight for {pause}, the “Pause”. Then it **promotes** version 2, which gives ' +
        'it all traffic and ends the checks.',
      scenario: { set: healthy },
      from: 5000,
      speed: 20,
      pauseAt: { at: 280_000 },
      baseline: { title: 'with a rolling update', set: { strategy: 'rolling' } },
      screen: { metrics: ['extraPods'], chart: 'share' },
      controls: ['pause'],
      result:
        'The release took **{untilDone}**, compared with {against.untilDone} for a rolling update. It also needed ' +
        '{extraPods} extra pods instead of {against.extraPods}, because version 1 stayed at full size to allow an ' +
        'immediate rollback.',
      claims: [
        { value: 'untilDone', above: 'against.untilDone', factor: 4 },
        { value: 'extraPods', above: 'against.extraPods' },
      ],
    },
    {
      key: 'false-alarm',
      title: 'A mistake: a limit close to normal',
      text:
        'This service normally fails {oldErrors} of its requests, and version 2 is exactly as good. The “Error ' +
        'limit” is still {limit}. At the first weight, each check sees only about 50 responses from the canary.',
      scenario: { set: noisy },
      from: 5000,
      speed: 10,
      pauseAt: { part: 'machine.fails' },
      screen: { metrics: [], chart: 'errors' },
      prediction: {
        question: 'What happens to this healthy release?',
        options: [
          {
            label: 'It is rolled back',
            claims: [{ value: 'rolledBack', equals: 1 }],
            feedback: 'Two errors in 50 responses are expected. Three are common, and that is already 6%.',
          },
          {
            label: 'It is promoted, because it is below the limit',
            claims: [{ value: 'promoted', equals: 1 }],
            feedback:
              'Its true error rate is below the limit, but a check sees only a small sample, which varies by chance.',
          },
        ],
      },
      result:
        'By chance, {badChecks} checks measured more than {limit}, and a **healthy version was rolled back**. This ' +
        'is a **false alarm**. A higher limit would prevent it, but would also let more real bugs through.',
      claims: [
        { value: 'rolledBack', equals: 1 },
        { value: 'newErrors', equals: 'oldErrors' },
      ],
    },
    {
      key: 'evidence',
      title: 'Accumulate evidence',
      text:
        'The “Judge” decides each check. **CUSUM** (cumulative sum) keeps a score across checks: errors raise it, ' +
        'and successes lower it. You give it the “Good error rate”, here {goodErrors}, and the rate of a bad version ' +
        'as the “Error limit”, here {limit}.',
      scenario: { set: { ...noisy, ...cusum, goodErrors: 0.04, limit: 0.1 } },
      from: 5000,
      speed: 20,
      pauseAt: { at: 280_000 },
      baseline: { title: 'with a version that fails 10%', set: { newErrors: 0.1 } },
      screen: { metrics: [], chart: 'evidence' },
      controls: ['judge', 'goodErrors', 'limit'],
      result:
        'The score never rose high enough to fail a check, so the same healthy version was **promoted**. One that ' +
        'fails {against.newErrors} of requests would be rolled back after {against.untilBack}. CUSUM rarely fails a check ' +
        'by chance, so “Failure limit” can be {failureLimit}.',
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
        'Some bugs, such as memory leaks, take time to appear. This version is healthy for {leakAfter} and then ' +
        'fails {leakTo} of its requests. The canary holds each of its three weights for {pause}.',
      scenario: { preset: 'leak' },
      from: 5000,
      speed: 50,
      pauseAt: { at: 540_000 },
      baseline: { title: 'with pauses of 3 min', set: { pause: 180_000 } },
      screen: { metrics: ['hurt'], chart: 'hurt' },
      prediction: {
        question: 'Does the canary catch this bug?',
        options: [
          {
            label: 'Yes, as soon as the errors start',
            claims: [{ value: 'rolledBack', equals: 1 }],
            feedback: 'Checks run only during the release, and the release is over before the errors start.',
          },
          {
            label: 'No, the version is promoted first',
            claims: [
              { value: 'promoted', equals: 1 },
              { value: 'untilDone', below: 'leakAfter' },
            ],
            feedback: 'The three pauses add up to less time than the bug needs to appear.',
          },
        ],
      },
      result:
        'Version 2 was promoted after {untilDone}, so no check saw the errors, and **{hurt} users** have been ' +
        'affected. With a “Pause” of {against.pause}, it would have been rolled back after affecting {against.hurt}. ' +
        'The pauses together must outlast the faults that you want to catch.',
      claims: [
        { value: 'rolledBack', equals: 0 },
        { value: 'against.rolledBack', equals: 1 },
        { value: 'against.hurt', below: 'hurt', factor: 0.25 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary',
      text:
        'A low weight limits how many users a bug affects. The judge separates real errors from chance, and the ' +
        'pauses decide how long it can watch. In this run, CUSUM faces a subtle bug that raises the error rate from ' +
        '{oldErrors} to {newErrors}.',
      scenario: { set: { ...cusum, newErrors: 0.03, limit: 0.03 } },
      from: 5000,
      speed: 20,
      pauseAt: { at: 180_000 },
      baseline: { title: 'with a rolling update', set: { strategy: 'rolling' } },
      screen: { metrics: ['hurt', 'untilBack'], chart: 'hurt' },
      controls: ['judge', 'limit', 'pause'],
      result:
        'The canary was rolled back after {untilBack} and affected **{hurt} users**. A rolling update would have ' +
        'affected {against.hurt} so far. In exchange, every good release takes longer, needs extra pods and risks a ' +
        'false alarm.',
      claims: [
        { value: 'rolledBack', equals: 1 },
        { value: 'hurt', below: 'against.hurt', factor: 0.2 },
      ],
    },
  ],
}
