import type { PlannedAct } from '../../../contract/lesson.ts'
import type { Lesson, ScenarioRecipe } from '../../../contract/lesson-step.ts'
import type { params } from '../params/index.ts'

type P = typeof params

/** Nine pods whose probes use the Kubernetes default timing and check only the process. */
const pods = (set: ScenarioRecipe<P>['set'], ...acts: readonly PlannedAct[]): ScenarioRecipe<P> => ({
  preset: 'shared',
  set: { readyReads: 'own', readyPeriod: 10_000, readyFall: 3, livePeriod: 10_000, liveFall: 3, ...set },
  keepActs: false,
  acts,
})

/** Hangs the second pod of Orders. */
const hang: PlannedAct = { at: 3000, do: 'hang', with: { replica: 4 } }

export const lesson: Lesson<P> = {
  goal: 'Explain what readiness and liveness probes should check, and tune them to detect failures quickly without false alarms.',
  steps: [
    {
      key: 'parts',
      title: 'Pods, probes and dependencies',
      text:
        'Three services each run {replicas} identical **replicas**, called pods in Kubernetes. A load balancer ' +
        'spreads requests over the pods that are **in rotation**. Each pod regularly gets a **probe**: a small ' +
        'request that asks whether it is healthy.',
      scenario: pods({}),
      pauseAt: { at: 6000 },
      screen: { metrics: ['served'] },
      result:
        'All {available} pods are **Ready**, and no request has failed. The pods share a database, a cache and ' +
        'other **dependencies**.',
      claims: [
        { value: 'available', equals: 9 },
        { value: 'failed', equals: 0 },
        { value: 'served', atLeast: 100 },
      ],
    },
    {
      key: 'no-probes',
      title: 'Without health checks',
      text:
        'Probes are turned off. At 3 s, one pod of the Orders service **hangs**: its process keeps running but ' +
        'never responds. Requests to it time out after {patience}.',
      scenario: pods({ readyReads: 'none', liveReads: 'none' }, hang),
      speed: 5,
      pauseAt: { at: 40_000 },
      screen: { metrics: ['failed'], chart: 'requests' },
      controls: ['readyReads'],
      result:
        'The hung pod still counts as Ready, so it keeps receiving its share of the traffic. **{failed} requests ' +
        'have failed**, although the other two Orders pods could have served them.',
      claims: [
        { value: 'available', equals: 9 },
        { value: 'failed', atLeast: 50 },
        { value: 'needless', equals: 'failed' },
      ],
    },
    {
      key: 'readiness',
      title: 'Readiness removes a pod from rotation',
      text:
        'A **readiness probe** decides whether a pod gets traffic. It runs once per **period**, here ' +
        '{readyPeriod}. The pod is removed after {readyFall} consecutive failures, the **failure threshold**. The ' +
        'same pod hangs at 3 s.',
      scenario: pods({ liveReads: 'none' }, hang),
      speed: 5,
      pauseAt: { at: 50_000 },
      baseline: { title: 'without probes', set: { readyReads: 'none' } },
      screen: { metrics: ['failed'], chart: 'requests' },
      prediction: {
        question: 'For how long does the hung pod keep receiving requests?',
        options: [
          {
            label: 'About 1 s',
            claims: [{ value: 'detection', below: 3000 }],
            feedback: 'Failed user requests do not remove a pod. Only failed probes count.',
          },
          {
            label: 'Up to about 10 s',
            claims: [{ value: 'detection', atLeast: 3000, below: 20_000 }],
            feedback: 'The first probe fails within one period, but two more must fail after it.',
          },
          {
            label: 'About 20 to 30 s',
            claims: [{ value: 'detection', atLeast: 20_000, atMost: 31_000 }],
            feedback: 'Three probes must fail, and they are one period apart.',
          },
        ],
      },
      result:
        'The pod became **NotReady after {detection}**, and requests stopped failing. Detection takes up to ' +
        'period × failure threshold, plus the {readyTimeout} that the last probe waits for a response.',
      claims: [
        { value: 'available', equals: 8 },
        { value: 'failed', below: 'against.failed' },
      ],
    },
    {
      key: 'liveness',
      title: 'Liveness restarts a pod',
      text:
        'Readiness protects users, but the pod stays hung. A **liveness probe** decides whether to restart it. ' +
        'After {liveFall} consecutive failures, Kubernetes stops the pod’s container and starts a new one.',
      scenario: pods({ liveFall: 4 }, hang),
      from: 15_000,
      speed: 5,
      pauseAt: { probe: 'restarts', atLeast: 1 },
      baseline: { title: 'without liveness', set: { liveReads: 'none' } },
      screen: { metrics: ['restarts'], chart: 'rotation' },
      controls: ['livePeriod', 'liveFall'],
      result:
        '**The hung container was killed at {last.container.livenessKills}**, and a new one has replaced it. The ' +
        'new container needs {startTime} to start, and stays NotReady until it passes a readiness probe.',
      claims: [
        { value: 'restarts', equals: 1 },
        { value: 'falseRestarts', equals: 0 },
        { value: 'against.restarts', equals: 0 },
        { value: 'available', equals: 8 },
      ],
    },
    {
      key: 'false-alarms',
      title: 'The cost: false alarms',
      text:
        'Probes can fail even when a pod is healthy. Here the network loses {probeLoss} of them. To detect hangs ' +
        'sooner, someone has set the readiness period to {readyPeriod} and the failure threshold to {readyFall}. ' +
        'No pod hangs.',
      scenario: pods({ readyPeriod: 3000, readyFall: 1, probeLoss: 0.05 }),
      speed: 10,
      pauseAt: { part: 'container.unreadies', times: 10 },
      baseline: { title: 'with a threshold of 4', set: { readyFall: 4 } },
      screen: { metrics: [], chart: 'restarts' },
      controls: ['readyFall', 'probeLoss'],
      result:
        '**Healthy pods were removed {falseRemovals} times** in {pause.time}, and each removal shifts load to the ' +
        'others. With a threshold of {against.readyFall} none were removed, because several consecutive losses ' +
        'are rare.',
      claims: [
        { value: 'falseRemovals', atLeast: 9 },
        { value: 'against.falseRemovals', equals: 0 },
      ],
    },
    {
      key: 'restart-storm',
      title: 'Probes that check the database',
      text:
        'A probe’s **scope** is what it checks. It seems thorough to set both scopes to Critical, so that both ' +
        'probes check the database too. The database goes down at 8 s. The pods themselves are healthy, and ' +
        '{cacheHits} of requests need only the cache.',
      scenario: { preset: 'restart-storm' },
      from: 5000,
      speed: 2,
      pauseAt: { at: 30_000 },
      screen: { metrics: ['needless', 'restarts'], chart: 'requests' },
      prediction: {
        question: 'Which requests fail once the database has been down for 10 s?',
        options: [
          {
            label: 'All of them',
            claims: [
              { value: 'available', equals: 0 },
              { value: 'needless', above: 0 },
            ],
            feedback: 'Every pod checks the same database, so they all fail their probes together.',
          },
          {
            label: 'Only those that need the database',
            claims: [{ value: 'needless', equals: 0 }],
            feedback: 'A cached request still needs a pod, and every pod fails its probes.',
          },
          {
            label: 'Few, because restarts repair the pods',
            claims: [{ value: 'failed', below: 'requests', factor: 0.1 }],
            feedback: 'Restarting a pod cannot repair the database.',
          },
        ],
      },
      result:
        'Readiness removed every pod, and liveness keeps killing healthy containers, which wait longer before ' +
        'each restart. This is a **restart storm**. Of {failed} failed requests, **{needless} were avoidable** ' +
        'because they did not need the database.',
      claims: [
        { value: 'available', equals: 0 },
        { value: 'count.container.livenessKills', above: 9 },
        { value: 'needless', above: 'failed', factor: 0.4 },
      ],
    },
    {
      key: 'process-only',
      title: 'Check only what the action can fix',
      text:
        'A restart fixes only the pod’s own process, and removing a pod helps only if another can do better. Both ' +
        'scopes are now Process, so the probes check only that the pod itself responds. The database goes down at ' +
        '8 s again.',
      scenario: { preset: 'restart-storm', set: { liveReads: 'own', readyReads: 'own' } },
      from: 5000,
      speed: 5,
      pauseAt: { at: 30_000 },
      baseline: { title: 'when probes check the database', set: { liveReads: 'critical', readyReads: 'critical' } },
      screen: { metrics: ['failed', 'needless', 'restarts'], chart: 'requests' },
      controls: ['liveReads', 'readyReads'],
      result:
        'Every pod stayed Ready and kept serving from the cache. **{failed} requests failed instead of ' +
        '{against.failed}.** All of those needed the database, so no probe setting could have saved them.',
      claims: [
        { value: 'removals', equals: 0 },
        { value: 'restarts', equals: 0 },
        { value: 'needless', equals: 0 },
        { value: 'failed', below: 'against.failed', factor: 0.6 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary: probe often, require repeats',
      text:
        'Readiness controls traffic, and liveness controls restarts. A high failure threshold prevents false ' +
        'alarms, and a short period speeds up detection. Here a pod hangs, {probeLoss} of probes are lost, the ' +
        'period is {readyPeriod} and the threshold is {readyFall}.',
      scenario: pods({ readyPeriod: 4000, readyFall: 4, liveFall: 5, probeLoss: 0.05 }, hang),
      speed: 5,
      pauseAt: { at: 30_000 },
      baseline: { title: 'with a 10 s period', set: { readyPeriod: 10_000 } },
      screen: { metrics: ['failed'], chart: 'requests' },
      controls: ['readyPeriod', 'readyFall'],
      result:
        '**The hung pod was removed after {detection}**, with no false alarms. With a {against.readyPeriod} ' +
        'period it would still be receiving traffic. To detect failures sooner, shorten the period rather than ' +
        'lowering the threshold.',
      claims: [
        { value: 'detection', atMost: 17_000 },
        { value: 'falseRemovals', equals: 0 },
        { value: 'against.removals', equals: 0 },
      ],
    },
  ],
}
