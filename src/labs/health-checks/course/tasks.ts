import type { Check } from '../../../contract/check.ts'
import { metric } from '../../../contract/declare.ts'
import { VERSION_MARKER } from '../../../contract/design/design-slot.ts'
import { type Requirement, requirement } from '../../../course/model/check.ts'
import { defineTableTask } from '../../../course/model/table-task.ts'
import type { CourseTask } from '../../../course/model/task-kinds.ts'
import { stateDiagram } from '../../../design/design-slot.ts'
import type { dependencies } from '../model/topology.ts'
import type { params } from '../params/index.ts'
import { dashboardTable } from './dashboard-table.ts'
import { requirements } from './diagram-requirements.ts'

type P = typeof params
type Dependency = (typeof dependencies)[number]

const UNTIL = 24_000

const outage = (dependency: Dependency, set: Check<P>['fixed'] = {}): Check<P> => ({
  preset: 'cache-down',
  fixed: { needsApi: 1, ...set },
  acts: [{ at: 2000, set: { [dependency]: 'down' } }],
  until: UNTIL,
})

const survives = (dependency: Dependency): Requirement<P> =>
  requirement(dependency, `While the ${dependency} is down, keep serving`, {
    ...outage(dependency),
    claims: [
      { value: 'removals', equals: 0 },
      { value: 'count.flow.degrades', atLeast: 1 },
    ],
    misses: [
      {
        when: [{ value: 'removals', atLeast: 1 }],
        text:
          `The ${dependency} check is critical, so the pods reported Unhealthy (503) and left the rotation. ` +
          'By {pause.time}, the load balancer had rejected {refused} requests that they could have served.',
        showAt: { probe: 'removals', atLeast: 1 },
      },
      {
        text: `The ${dependency} check is critical, so the pods report Unhealthy although they still serve every request.`,
        showAt: { probe: 'failing', atLeast: 1 },
      },
    ],
  })

const failsFast = (dependency: Dependency, name: string): Requirement<P> =>
  requirement(dependency, `While the ${name} is down, stop traffic but restart nothing`, {
    ...outage(dependency, { cacheHits: 0 }),
    claims: [
      { value: 'available', equals: 0 },
      { value: 'count.container.livenessKills', equals: 0 },
    ],
    misses: [
      {
        when: [{ value: 'count.container.livenessKills', atLeast: 1 }],
        text: `Liveness reads the ${name} check, so healthy processes were killed. A restart cannot repair the ${name}.`,
        showAt: { probe: 'restarts', atLeast: 1 },
      },
      {
        text:
          `Unlike in the lesson, no request can do without the ${name}, but readiness still responds with 200. By ` +
          '{pause.time}, pods had accepted {dependencyErrors} requests that could only fail. Readiness fails only if it ' +
          'reads a failing critical check.',
        showAt: { probe: 'failing', atLeast: 1 },
      },
    ],
  })

const scopes = ['own', 'critical', 'all']

const states = [VERSION_MARKER, '[*] --> Healthy', 'Healthy : asked / in rotation', 'Unhealthy : asked / out']

export const tasks: readonly CourseTask<P>[] = [
  {
    key: '7.1',
    kind: 'settings',
    problem:
      'Each pod checks four dependencies and combines the results into one status: Healthy (200), Degraded (200) ' +
      'or Unhealthy (503). No request can do without the database or the API. The cache only saves time, and the queue ' +
      'carries background jobs. Decide which checks are **critical**, and which checks each probe reads.',
    background:
      'Unlike in the lesson, the cache cannot stand in for the database. ' +
      'If **the cache is critical** or **the queue is critical**, its failure makes a pod Unhealthy. ' +
      'Otherwise the pod is only Degraded, and passes its probes.',
    controls: [
      { param: 'dbCritical' },
      { param: 'apiCritical' },
      { param: 'cacheCritical' },
      { param: 'queueCritical' },
      { param: 'readyReads', options: scopes },
      { param: 'liveReads', options: scopes },
    ],
    starter: {
      dbCritical: true,
      apiCritical: true,
      cacheCritical: true,
      queueCritical: true,
      readyReads: 'all',
      liveReads: 'all',
    },
    requirements: [survives('cache'), failsFast('db', 'database'), failsFast('api', 'API'), survives('queue')],
    hints: [
      'A check is critical if the service cannot serve requests without it. Any other failing check makes it Degraded.',
      'A failing readiness probe stops traffic. A failing liveness probe restarts the process, which repairs no dependency.',
      'Make only the database and the API critical. Let readiness read all checks, and liveness only the process.',
    ],
    hintsFor: { cache: [1, 3], db: [2, 3], api: [2, 3], queue: [1, 3] },
    reference: {
      dbCritical: true,
      apiCritical: true,
      cacheCritical: false,
      queueCritical: false,
      readyReads: 'all',
      liveReads: 'own',
    },
    explanation:
      'A failing critical check makes the status Unhealthy, and any other makes it Degraded, which still responds with ' +
      '200. Readiness reports that status. Liveness ignores dependencies. If some requests could do without the ' +
      'database, as in the lesson, it should not be critical either.',
    screen: { metrics: ['failed', 'available', 'restarts'], chart: 'requests' },
    speed: 2,
  },
  {
    key: '7.2',
    kind: 'diagram',
    problem:
      'The load balancer checks each pod every 2 s. A check ends in one of three ways: **pass**, **fail** or ' +
      '**timeout**. Healthy keeps the pod in rotation, and Unhealthy takes it out. Draw the transitions that ' +
      'turn the results into the right state. All nine pods run your design. The diagram follows only the one that ' +
      'develops a fault.',
    starter: { design: stateDiagram(...states) },
    requirements,
    hints: [
      'A crashed process rejects the connection, so its check fails. ' +
        'A hung one never responds, so its check times out.',
      'A lost probe times out too. A condition on how many times in a row that happened tells one lost probe from a ' +
        'pod that stays silent.',
      'Draw two arrows to Unhealthy: when a check fails, and when it times out, each if that happened at least 3 ' +
        'times in a row. Return when a check passes.',
    ],
    hintsFor: { back: [1, 3], forgive: [2, 3] },
    reference: {
      design: stateDiagram(
        ...states,
        'Healthy --> Unhealthy : fail [in a row >= 3]',
        'Healthy --> Unhealthy : timeout [in a row >= 3]',
        'Unhealthy --> Healthy : pass',
      ),
    },
    explanation:
      'A timeout must count as a failure, because a hung process never returns an error. Three in a row are rarely ' +
      'chance. A pod out of rotation is still checked, so a pass can bring it back.',
    screen: {
      metrics: [
        'available',
        metric('Healthy pods removed', 'falseRemovals', 'times'),
        metric('Failed', 'failed', 'requests'),
      ],
      chart: 'rotation',
    },
    speed: 2,
  },
  defineTableTask({
    key: '7.3',
    problem:
      'A health dashboard shows three services, each with one pod. The table lists the checks that are failing at ' +
      'two moments. Complete it with the **status** in the detailed report, and with the HTTP response of the ' +
      '**readiness** and **liveness** endpoints.',
    table: dashboardTable,
    hints: [
      'Find the status first. It depends on whether a failing check is critical, and not on how many fail.',
      'Only Unhealthy responds with 503. A degraded service still does useful work.',
      'Each endpoint judges only the checks that it reads. Liveness does not see a failing dependency.',
    ],
    explanation:
      'The three endpoints serve different readers. The detailed report tells operators what is degraded. Readiness ' +
      'tells the load balancer whether to send traffic. Liveness tells the orchestrator whether a restart would help.',
    screen: { picture: 'dashboard', metrics: [] },
  }),
]
