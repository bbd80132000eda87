import { formatCount, formatDuration, formatPercent, formatRoundedDuration, pluralize } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Outcomes, type Wording } from '../../contract/beats.ts'
import { capacityOf, flapping, frozen, noMetrics, readService, type ScalingCondition } from './captions/index.ts'
import { partRegistry } from './diagrams/parts.ts'
import { lastDecision } from './model/decision-log.ts'
import type { ScalingWorld } from './model/world.ts'
import { overdue } from './overdue.ts'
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
  return `The metrics called for ${isUp ? 'more' : 'less'} capacity`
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

function describeFleet(run: Run): string {
  const { pending, ready, starting, warming } = readService(run)
  const coming = starting + pending > 0 ? `, with ${starting + pending} more on the way` : ''
  return `${formatCount(ready + warming, 'instances')} ${pluralize(ready + warming, 'is', 'are')} serving${coming}`
}

function describeLosses(run: Run): string {
  const failed = countFailed(run.world) - countFailed(run.before)
  const late = overdue.count(run.world, run.params, run.now)
  if (late > 1) return `${formatCount(failed + late, 'requests')} failed or are overdue.`
  if (failed > 0) return `${formatCount(failed, 'requests')} failed along the way.`
  return run.follows('queue') ? 'Requests waited, but none was dropped.' : 'No request failed.'
}

/** Tells a verdict, and then the fleet and the incident's losses. */
const tellFleet =
  (title: string, verdict: string, object = 'instances') =>
  (_: unknown, run: Run): Wording => [title, `${verdict}. ${describeFleet(run)}. ${describeLosses(run)}`, object]

const tellBlindness = tellFleet(
  'The autoscaler cannot see the load.',
  'The autoscaler has **no fresh metrics**',
  'autoscaler',
)
const tellEnough = tellFleet('Capacity covers the load.', 'Capacity is **enough** for the present load')

/** Gives the setting that blocks scaling, or else the size of the fleet. */
function describeShortage(run: Run): string {
  const { cooldown, state } = run.world.autoscaler.scaler
  const { offered, ready, starting, warming } = readService(run)
  if (ready + warming >= run.params.maxInstances) return `${describeFleet(run)}, the maximum`
  // A cooldown that is shorter than an instance's startup is not what holds the fleet back.
  if (state === 'cooldown.waiting' && cooldown > run.params.startUp)
    return `The cooldown of ${formatDuration(cooldown)} blocks scaling`
  const needed = Math.ceil(offered / capacityOf(1, run.params))
  const gap = `It needs ${formatCount(needed, 'instances')} and has ${ready + warming}`
  if (run.params.crashRate > 0 && run.since(decision.crashes) > 1) return `${gap}, and crashes continue`
  return starting > 0 ? `${gap}, because scaling takes time` : gap
}

const outcomes: Outcomes<typeof params, ScalingWorld, ScalingCondition> = {
  noMetrics: tellBlindness,
  frozen: tellBlindness,
  overloaded: ({ isShort }, run) =>
    isShort
      ? [
          'The service has not caught up.',
          `The service has **not caught up**. ${describeShortage(run)}. ${describeLosses(run)}`,
          'instances',
        ]
      : tellFleet('Requests are still queued.', 'Earlier requests are **still queued**')({}, run),
  failing: tellFleet('Requests are failing.', 'Some requests **are failing**'),
  crash: tellFleet('A crash cut capacity.', 'A **crash** cut capacity'),
  crashing: tellFleet('Instances keep crashing.', 'Random **crashes continue**'),
  flapping: tellFleet('The autoscaler has been flapping.', 'The autoscaler has been **flapping**', 'autoscaler'),
  manual: tellFleet('The count was set manually.', 'The count was **set manually**'),
  idleMemory: tellFleet('Idle memory exceeds the target.', '**Idle memory** exceeds the HPA’s target', 'autoscaler'),
  fixed: tellEnough,
  unevaluated: tellEnough,
  holding: (figures, run) =>
    figures.why === 'MetricsFailed' && !figures.hasOtherMetrics
      ? tellBlindness(figures, run)
      : tellEnough(figures, run),
}

/** Whether the capacity covers the load only because of instances that came up in the last evaluation period. */
function hasCaughtUp(run: Run): boolean {
  const { now, params: settings, world } = run
  const { isShort, offered } = readService(run)
  const older = world.fleet.instances.filter(
    ({ phase, since }) => (phase === 'ready' || phase === 'warming') && now - since > settings.evaluatePeriod,
  )
  return run.follows('queue') && !isShort && offered > capacityOf(older.length, settings)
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
    rate: ['The running servers, called instances, normally share that load.', 'users'],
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
      onState({ key: 'queue', role: 'harm', object: 'instances' }, (run) => {
        const { isLate, isShort, ready, warming } = readService(run)
        const cause =
          ready + warming > 0
            ? `${isShort ? `${formatCount(ready + warming, 'instances')} cannot` : 'The instances could not'} ` +
              'keep up with the requests'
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
      onState({ role: 'recovery', object: 'instances' }, (run) => {
        const { isLate, ready, warming } = readService(run)
        return (
          hasCaughtUp(run) && [
            'More instances began to serve.',
            `New instances became **ready**. With ${ready + warming} serving, the capacity covers the load again` +
              (isLate ? ', but the queue has yet to drain.' : '.'),
          ]
        )
      }),
      onState({ role: 'recovery', object: 'users' }, (run) => {
        const { factor, until } = run.world.surge
        const { isShort, offered, ready, warming } = readService(run)
        const hasJustEnded = until <= run.now && run.now - until < FAILING
        return (
          hasJustEnded &&
          !isShort &&
          offered * factor > capacityOf(ready + warming, run.params) && [
            'The surge ended.',
            'The **surge ended** before the capacity had caught up with it. The load now fits again.',
          ]
        )
      }),
      onEvent(
        [machine.added, machine.addedFreely],
        { after: 'up', role: 'response', object: 'instances', isDetail: true },
        ({ took }, run) =>
          readService(run).starting === 0 &&
          !hasCaughtUp(run) && [
            'The new instances are ready.',
            `After ${formatRoundedDuration(took)}, the new instances are **ready** and take their share of the requests.`,
          ],
      ),
    ],
    outcomes,
  },
}
