import { formatCount, pluralize } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Outcomes, type Wording } from '../../contract/beats.ts'
import { dependencyNames } from './captions/causes.ts'
import { describeDependency, type HealthCondition, hanging } from './captions/index.ts'
import { countAvailable } from './captions/status.ts'
import { routingProbe } from './captions/why.ts'
import { partRegistry } from './diagrams/parts.ts'
import type { Failure } from './model/failure.ts'
import { isAvailable } from './model/rotation.ts'
import { hostName, serviceNames } from './model/topology.ts'
import type { HealthWorld } from './model/world.ts'
import type { params } from './params/index.ts'

type Run = Instant<typeof params, HealthWorld>

const { container, flow } = partRegistry.parts
const { onEvent, onState } = createBeatRules<typeof params, HealthWorld>()

const conditions = {
  hung: 'it was hung',
  leaking: 'its memory ran out',
  gray: 'of a hidden fault',
  crashed: 'it had crashed',
  starting: 'it was still starting',
  overloaded: 'it was overloaded',
  lost: 'the network dropped them',
  flaky: 'a check was flaky',
} as const

function because(failure: Failure | undefined): string {
  if (!failure) return ''
  return 'dependency' in failure
    ? ` because the ${dependencyNames[failure.dependency]} was ${failure.reason}`
    : ` because ${conditions[failure.reason]}`
}

const countFailed = ({ totals }: Run['world']): number => totals.dependency + totals.refused + totals.replica

/** A pod's own fault and that of a dependency are different stories, so each is a beat of its own. */
const onRemoval = (isDependency: boolean) =>
  onEvent([flow.takesOut], { role: 'response', row: 'signal' }, ({ replica }, run) => {
    const failure = run.world.replicas[replica]!.failures[routingProbe(run)]
    const probes = run.params.rotationBy === 'active' ? 'health checks' : 'health tests (readiness probes)'
    return (
      (failure !== undefined && 'dependency' in failure) === isDependency && [
        'A pod was taken out of rotation.',
        `Pod ${hostName(replica)} failed its ${probes}${because(failure)}. ` +
          `It is **out of rotation**${run.params.panicThreshold > 0 ? '' : ', and gets no requests'}.`,
        hostName(replica),
      ]
    )
  })

const onRestart = (isDependency: boolean) =>
  onEvent([flow.kills], { role: 'response' }, ({ replica }, { world }) => {
    const { restartCause: cause, wasKilledByLiveness } = world.replicas[replica]!
    const probes = wasKilledByLiveness ? 'liveness probes' : 'startup probes'
    return (
      (cause !== undefined && 'dependency' in cause) === isDependency && [
        isDependency ? 'A dependency’s fault got a pod restarted.' : 'Kubernetes is restarting a pod.',
        `Pod ${hostName(replica)} kept failing its ${probes}${because(cause)}` +
          '. Kubernetes takes it for dead, and **kills it** for a restart.',
        hostName(replica),
      ]
    )
  })

/** Follows a title with the pods in rotation and the failures. Hanging pods or a broken dependency replace the title. */
function conclude(run: Run, title: string): Wording {
  const { available, pods } = countAvailable(run.world)
  const failed = countFailed(run.world) - countFailed(run.before)
  const losses = failed > 0 ? `${formatCount(failed, 'requests')} failed along the way.` : 'No request has failed.'
  const lead =
    describeDependency(run)?.text ?? (run.shows(hanging) ? 'Pods keep hanging, which restarts cannot cure.' : title)
  return [
    lead,
    `${lead} **${available} of ${formatCount(pods, 'pods')}** ${pluralize(available, 'is', 'are')} in rotation. ${losses}`,
  ]
}

const outcomes: Outcomes<typeof params, HealthWorld, HealthCondition> = {
  status: ({ available, pods }, run) =>
    conclude(run, available < pods ? 'Not every pod gets traffic.' : 'Every pod gets traffic.'),
  failures: (_, run) => conclude(run, 'Requests failed moments ago.'),
  dependencyFault: (_, run) => conclude(run, 'A dependency is faulty.'),
  checksFail: ({ service }, run) => conclude(run, `The latest check of ${service} failed.`),
  faulty: ({ faultyPod }, run) => conclude(run, `Pod ${hostName(faultyPod)} is still faulty.`),
  hanging: (_, run) => conclude(run, 'Pods keep hanging, which restarts cannot cure.'),
  overloaded: (_, run) => conclude(run, 'Pods have just been overloaded.'),
  slowProbes: (_, run) => conclude(run, 'Probes time out on a slow query.'),
  churn: (_, run) => conclude(run, 'Overloaded pods have failed requests and probes.'),
  restartStorm: (_, run) => conclude(run, 'At least half of the pods are down or stopping.'),
  empty: (_, run) => conclude(run, 'A service has no pod left.'),
  panic: (_, run) => conclude(run, 'In panic mode, even unhealthy pods get traffic.'),
  ejectionLimit: (_, run) => conclude(run, 'The ejection limit lets no pod be ejected.'),
}

export const beats: LabBeats<typeof params, HealthWorld> = {
  buttons: {
    hang: [
      'made a pod hang',
      'a pod hung',
      'A pod is one copy of a service. This one still runs, but responds to nothing.',
      'pods',
    ],
    dbDown: [
      'took the database down',
      'the database went down',
      'The pods, the running copies of each service, all share it.',
      'dependencies',
    ],
    heal: [
      'cleared the faults',
      'the faults were cleared',
      'The database works, and no running pod is hung.',
      'dependencies',
    ],
    kill: ['crashed a pod', 'a pod crashed', 'A pod is one running copy of a service.', 'pods'],
    slowDb: [
      'slowed the database',
      'the database slowed down',
      'The pods, the running copies of each service, all wait for it.',
      'dependencies',
    ],
  },
  targets: {
    hang: [
      'replica',
      (replica) => [`made pod ${hostName(replica)} hang`, `pod ${hostName(replica)} hung`, hostName(replica)],
    ],
    kill: [
      'replica',
      (replica) => [`crashed pod ${hostName(replica)}`, `pod ${hostName(replica)} crashed`, hostName(replica)],
    ],
  },
  settings: {
    arrivalRate: ['The pods, the running copies of each service, normally share that load.', 'users'],
    hungShare: ['A pod is one copy of a service. A hung one responds to nothing.', 'pods'],
    readyFall: ['After that many failed readiness probes, a pod loses its traffic.', 'pods'],
    liveFall: ['After that many failed liveness probes, a pod is restarted.', 'pods'],
  },
  mechanism: {
    object: 'pods',
    purpose: () => [
      'Probes test the pods.',
      'A **probe** is a regular test of a pod’s health. A pod loses its traffic, or is restarted, only after enough probes fail.',
    ],
    rules: [
      onRestart(true),
      onRemoval(false),
      onRemoval(true),
      onRestart(false),
      onState({ role: 'harm', object: 'failed' }, ({ before, world }) => {
        const service = serviceNames.find((_, index) => world.rotations[index]?.size === 0)
        return (
          service !== undefined &&
          world.totals.refused > before.totals.refused && [
            'A service has no pod left.',
            `The ${service} service has **no pod left** in rotation, so every request to it is rejected.`,
          ]
        )
      }),
      onEvent([flow.ejects], { role: 'response' }, ({ errors, replica }) => [
        'The load balancer ejected a pod.',
        `Pod ${hostName(replica)} failed ${formatCount(errors, 'requests')} in a row, ` +
          'so the load balancer **ejected** it: it avoids that pod for a while.',
        hostName(replica),
      ]),
      onEvent([flow.panics], { role: 'response', object: 'balancer' }, () => [
        'The load balancer panicked.',
        'Too few pods look healthy, so the load balancer enters **panic mode**: ' +
          'it ignores the checks and sends requests to all of them.',
      ]),
      onState({ role: 'harm', object: 'failed' }, (run) => {
        const { world } = run
        const pod = world.replicas[world.failedHost]
        return (
          pod &&
          countFailed(world) > countFailed(run.before) && [
            'A request failed.',
            `A request to pod ${hostName(pod.host)} **failed**${because(pod.requestFailure)}. ` +
              (isAvailable(world, pod.host)
                ? run.params.rotationBy === 'readiness' && run.params.readyReads === 'none'
                  ? 'With no readiness probe, that pod keeps getting traffic.'
                  : 'That pod still gets traffic.'
                : 'The request was sent while that pod still got traffic.'),
          ]
        )
      }),
      onEvent([flow.letsIn], { role: 'recovery' }, ({ replica }) => [
        'A pod came back.',
        `Pod ${hostName(replica)} passes its probes, so it is **back in rotation** and gets requests again.`,
        hostName(replica),
      ]),
      onEvent([container.starts], { role: 'response', isDetail: true }, ({ container: host }) => [
        'The pod restarted.',
        `Pod ${hostName(host)} has **restarted** with a fresh process, which needs time before it can serve.`,
        hostName(host),
      ]),
    ],
    outcomes,
  },
}
