import { formatCount, formatNumber, formatPercent } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Standing } from '../../contract/beats.ts'
import { isCalm } from '../../contract/caption.ts'
import { describeRollbackCause, readRollbackCause } from './captions/causes.ts'
import { findOverloadedVersion, inherited, staleEndpoints } from './captions/index.ts'
import { partRegistry } from './diagrams/parts.ts'
import { getTrafficShare, type ReleaseWorld } from './model/world.ts'
import type { params } from './params/index.ts'

type Run = Instant<typeof params, ReleaseWorld>

const { judge, machine } = partRegistry.parts
const { onCaption, onEvent, onState } = createBeatRules<typeof params, ReleaseWorld>()

const countHurt = ({ before, world }: Run): number => world.calls.hurt - before.calls.hurt
const shareOf = ({ world }: Run): number => getTrafficShare(world, 2)
const isFaulty = (run: Run): boolean => run.params.newErrors > run.params.oldErrors

function standing(run: Run): Standing {
  const { calls, rollout } = run.world
  const failed = calls.failed + calls.refused - run.before.calls.failed - run.before.calls.refused
  const losses = failed > 0 ? `${formatCount(failed, 'requests')} failed along the way.` : 'No request has failed.'
  const share = shareOf(run) > 0 ? `${formatPercent(shareOf(run))} of the traffic` : 'no traffic now'
  if (findOverloadedVersion(run))
    return [
      'failed',
      'The pods are overloaded.',
      `The pods still get **more requests than they can serve**, and reject the rest. ${losses}`,
      'traffic',
    ]
  if (run.shows(inherited))
    return [
      'failed',
      'A faulty version is live.',
      `A **faulty release got through**, so errors last until a healthy one replaces it. ${losses}`,
      'traffic',
    ]
  if (isFaulty(run))
    return [
      'caution',
      'Version 2 is still faulty.',
      `Version 2 is **still faulty**, and gets ${share}. ${losses}`,
      'version2',
    ]
  const isWithdrawn = rollout.state === 'degraded' || rollout.state === 'rollingBack'
  if (isWithdrawn)
    return [
      'caution',
      'The release is rolled back.',
      `The latest release was **rolled back**, and gets ${share}. ${losses}`,
    ]
  if (rollout.state === 'stable')
    return [
      isCalm(run.caption()) ? 'fine' : 'caution',
      'One version serves everyone.',
      (run.since(machine.completes) > 0
        ? 'A new version was **promoted**, and'
        : 'No release is under way, and the **stable version**') +
        ' ' +
        'gets all traffic. ' +
        losses,
      'traffic',
    ]
  return [
    isCalm(run.caption()) ? 'idle' : 'caution',
    'A release is under way.',
    `A release of version 2 is **under way**, and gets ${share}. ${losses}`,
    'version2',
  ]
}

export const beats: LabBeats<typeof params, ReleaseWorld> = {
  buttons: {
    breakVersion: [
      'broke version 2',
      'version 2 broke',
      'This new version fails 30% of the requests that it gets.',
      'version2',
    ],
    fixVersion: ['fixed version 2', 'version 2 was fixed', 'It no longer returns errors.', 'version2'],
  },
  settings: {
    arrivalRate: ['The pods, the running copies of the service, share that load.', 'users'],
    newErrors: ['The new version fails that share of its requests.', 'version2'],
    limit: ['A check of the new version fails above that error rate.', 'checks'],
    pause: ['A release waits that long at each step.', 'controller'],
    failureLimit: ['A release survives that many failed checks.', 'checks'],
  },
  mechanism: {
    object: 'controller',
    purpose: () => [
      'The controller runs the release.',
      'The **controller** moves traffic from the old version to the new one. ' +
        'A fault in the new version shows only once it gets requests.',
    ],
    rules: [
      onEvent(
        [machine.fails, machine.failsLate, machine.errs, machine.timesOut],
        { key: 'rolledBack', role: 'response' },
        (_, run) => [
          'The controller rolled the release back.',
          `The new version is **rolled back**, because ${describeRollbackCause(readRollbackCause(run))}. ` +
            'Traffic returns to the old version.',
        ],
      ),
      onState(
        { role: 'harm', object: 'affected' },
        (run) =>
          isFaulty(run) &&
          countHurt(run) > 0 &&
          shareOf(run) > 0 &&
          run.world.calls.failed > run.before.calls.failed && [
            'Users got errors.',
            `Version 2 gets ${formatPercent(shareOf(run))} of the traffic, and **returns errors** ` +
              `to some of those users.${shareOf(run) < 1 ? ' The rest still use the old version.' : ''}`,
          ],
      ),
      onState(
        { role: 'harm', object: 'traffic' },
        (run) =>
          findOverloadedVersion(run) !== undefined && [
            'The pods were overloaded.',
            'The pods get **more requests than they can serve**, so they reject the rest.',
          ],
      ),
      onEvent(
        [machine.completes],
        { role: 'harm', object: 'traffic' },
        (_, run) =>
          isFaulty(run) && [
            'A faulty version was promoted.',
            (run.params.strategy === 'rolling' || run.params.strategy === 'recreate'
              ? 'This strategy never checks for errors'
              : 'No check stopped the release') +
              ', ' +
              'so the **faulty version became the stable one**. All users are exposed to it.',
          ],
      ),
      onCaption(staleEndpoints, { role: 'harm', object: 'traffic' }, () => [
        'Requests went to stopped pods.',
        'The load balancer still sends requests to **pods that have stopped**, so those requests fail.',
      ]),
      onEvent([machine.stalls], { role: 'harm' }, () => [
        'The release stalled.',
        'No new pod became ready in time, so the release is **stalled**. It is not rolled back automatically.',
      ]),
      onEvent([judge.bad], { role: 'response', object: 'checks', row: 'signal' }, ({ answers, failed }) => [
        'A check of the new version failed.',
        `The controller checks the new version regularly. ${formatNumber(failed)} of its ` +
          `${formatCount(answers, 'requests')} failed, which is too many, so this **check fails**.`,
      ]),
      onEvent(
        [machine.completes],
        { after: 'rolledBack', role: 'recovery' },
        (_, run) =>
          !isFaulty(run) && [
            'A later release succeeded.',
            'A later release passed every step, so it was **promoted**: it is now the stable version for all users.',
          ],
      ),
      onEvent([machine.retries], { role: 'response', isDetail: true }, (_, run) => [
        'Version 2 was released again.',
        `Version 2 is **released again**${isFaulty(run) ? ', although it is still faulty' : ''}, and its rollout starts over.`,
      ]),
    ],
    standing,
  },
}
