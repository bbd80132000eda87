import { formatCount, formatPercent, formatRoundedDuration, pluralize } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Standing } from '../../contract/beats.ts'
import { isCalm } from '../../contract/caption.ts'
import { flapping, frozen, noMetrics, readService } from './captions/index.ts'
import { partRegistry } from './diagrams/parts.ts'
import { lastDecision } from './model/decision-log.ts'
import type { ScalingWorld } from './model/world.ts'
import type { params } from './params/index.ts'

type Run = Instant<typeof params, ScalingWorld>

const { decision, hpa, machine } = partRegistry.parts
const { onCaption, onEvent, onState } = createBeatRules<typeof params, ScalingWorld>()

/** Requests count as failing for this long after one has, in milliseconds. */
const FAILING = 10_000

const countFailed = ({ traffic }: Run['world']): number => traffic.refused + traffic.gaveUp
const isFailing = (run: Run): boolean =>
  countFailed(run.world) > countFailed(run.before) && run.now - run.world.traffic.failedAt < FAILING

/** Gives the recorded reason for the latest decision. */
function describeReading({ params: { policy }, world }: Run, isUp: boolean): string {
  const { bound = 0, measure, measured = 0, why } = lastDecision(world.decisionLog) ?? {}
  if (why === 'schedule') return 'The schedule called for it'
  if (why === 'forecast') return 'The load forecast called for it'
  if (policy === 'matrix') return 'Its metrics together matched a rule'
  if (measure === 'cpu' && measured > bound === isUp)
    return `CPU use read ${formatPercent(measured)}, too ${isUp ? 'high' : 'low'}`
  return `Its metrics called for ${isUp ? 'more' : 'less'} capacity`
}

const onScaling = (isUp: boolean) =>
  onEvent(
    [machine.exceeds, machine.underuses, hpa.applies],
    { key: isUp ? 'up' : 'down', role: 'response' },
    (_, run) => {
      const { current = 0, desired = 0 } = lastDecision(run.world.decisionLog) ?? {}
      const direction = isUp ? 'up' : 'down'
      return (
        (isUp ? desired > current : desired < current) && [
          `The autoscaler scaled ${direction}.`,
          `${describeReading(run, isUp)}, so the autoscaler **scaled ${direction}** from ${current} to ` +
            `${formatCount(desired, 'instances')}. ${isUp ? 'New ones take time to start.' : 'That saves money.'}`,
        ]
      )
    },
  )

function standing(run: Run): Standing {
  const { isLate, offered, pending, ready, starting, warming } = readService(run)
  const { capacity, crashRate, heavier, maxInstances } = run.params
  const serving = ready + warming
  const fleet = `${formatCount(serving, 'instances')} ${pluralize(serving, 'is', 'are')} serving`
  const failed = countFailed(run.world) - countFailed(run.before)
  const losses = failed > 0 ? `${formatCount(failed, 'requests')} failed along the way.` : 'No request failed.'
  if (run.shows(noMetrics) || run.shows(frozen))
    return [
      'failed',
      'The autoscaler cannot see the load.',
      `The autoscaler still has **no fresh metrics**. ${fleet}. ${losses}`,
    ]
  const coming = starting + pending > 0 ? `, with ${starting + pending} more on the way` : ''
  if (isLate || isFailing(run) || offered * heavier > serving * capacity)
    return [
      'failed',
      'The service has not caught up.',
      `The service has **not caught up** with the load. ${fleet}${serving >= maxInstances ? ', the maximum' : coming}.` +
        (failed > 0 ? ` ${formatCount(failed, 'requests')} failed.` : ''),
      'instances',
    ]
  if (crashRate > 0)
    return [
      'caution',
      'Instances can crash again.',
      `Random **crashes continue**. ${fleet}, which is enough for now. ${losses}`,
      'instances',
    ]
  const isSettled = coming === '' && isCalm(run.caption())
  return [
    isSettled ? 'fine' : 'caution',
    'Capacity covers the load.',
    `${fleet}${coming}. That is **enough** for the present load. ${losses}`,
    'instances',
  ]
}

export const beats: LabBeats<typeof params, ScalingWorld> = {
  buttons: {
    outage: [
      'took down a zone',
      'a zone failed',
      'About half of the instances, the servers that share the load, are in it.',
      'instances',
    ],
    surge: [
      'started a traffic surge',
      'a traffic surge began',
      'Three times as many requests arrive for one minute.',
      'users',
    ],
    kill: ['crashed an instance', 'an instance crashed', 'It was one of the servers that share the load.', 'instances'],
    blind: [
      'stopped the metrics',
      'the metrics stopped',
      'They are all that the autoscaler knows about the load.',
      'autoscaler',
    ],
    heal: [
      'cleared the faults',
      'the faults were cleared',
      'Metrics work, and no instance crashes at random.',
      'instances',
    ],
  },
  targets: {
    kill: ['position', () => ['crashed an instance', 'an instance crashed', 'instances']],
  },
  settings: {
    rate: ['The running servers, called instances, share that load.', 'users'],
    crashRate: ['The servers, called instances, crash at random that often.', 'instances'],
    upper: ['The autoscaler adds instances above that CPU use.', 'autoscaler'],
    lower: ['The autoscaler removes instances below that CPU use.', 'autoscaler'],
    cooldownUp: ['After adding instances, the autoscaler waits that long.', 'autoscaler'],
  },
  mechanism: {
    object: 'autoscaler',
    purpose: () => [
      'The autoscaler watches the load.',
      'An **autoscaler** adds or removes instances when its policy calls for it. ' +
        'It checks only at intervals, so it reacts with a delay.',
    ],
    rules: [
      onScaling(true),
      onState({ role: 'harm', object: 'instances' }, (run) => {
        const { isLate, ready, warming } = readService(run)
        const cause =
          ready + warming > 0
            ? `${formatCount(ready + warming, 'instances')} cannot keep up with the requests`
            : 'No instance is serving'
        return isLate && ['Requests piled up.', `${cause}, so a **queue** has built up. Users wait longer.`]
      }),
      onState(
        { role: 'harm', row: 'signal' },
        (run) =>
          (run.shows(noMetrics) || run.shows(frozen)) && [
            'The autoscaler lost its metrics.',
            'The autoscaler gets **no fresh metrics**, so it cannot tell when the load changes.',
          ],
      ),
      onEvent([decision.crashes], { role: 'harm', object: 'instances', row: 'response' }, (_, run) => {
        const { ready, warming } = readService(run)
        return [
          'A crash reduced capacity.',
          `A **crash** left ${formatCount(ready + warming, 'instances')} to carry the whole load. ` +
            'Replacements start automatically, but that takes time.',
        ]
      }),
      onCaption(flapping, { role: 'harm', row: 'response' }, () => [
        'The autoscaler flapped.',
        'The autoscaler is **flapping**: it has repeatedly added instances and then removed them again.',
      ]),
      onScaling(false),
      onEvent(
        [decision.bounds],
        { role: 'response' },
        ({ current, wanted }) =>
          wanted > current && [
            'The autoscaler reached its maximum.',
            `The autoscaler wants more instances, but has reached its **maximum** of ${current}.`,
          ],
      ),
      onState(
        { role: 'harm', object: 'failed' },
        (run) =>
          isFailing(run) && [
            'Requests began to fail.',
            'Requests **fail**, ' +
              'because ' +
              (run.world.traffic.refused > run.before.traffic.refused
                ? 'the queue is full'
                : 'they wait so long that users give up') +
              '. ' +
              'There are too few running instances.',
          ],
      ),
      onEvent([machine.exceeds], { after: 'up', role: 'response', isDetail: true }, (_, run) => {
        const { current = 0, desired = 0 } = lastDecision(run.world.decisionLog) ?? {}
        return (
          desired > current &&
          run.since(machine.exceeds) > 1 && [
            'The autoscaler scaled up again.',
            `${describeReading(run, true)}, so the autoscaler **scaled up again**, ` +
              `to ${formatCount(desired, 'instances')}. It closes the gap in steps.`,
          ]
        )
      }),
      onEvent(
        [machine.added, machine.addedFreely],
        { after: 'up', role: 'response', object: 'instances', isDetail: true },
        ({ took }, run) =>
          readService(run).starting === 0 && [
            'The new instances are ready.',
            `After ${formatRoundedDuration(took)}, the new instances are **ready** and take their share of the requests.`,
          ],
      ),
    ],
    standing,
  },
}
