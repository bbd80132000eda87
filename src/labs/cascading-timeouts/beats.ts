import { formatCount, pluralize } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Standing } from '../../contract/beats.ts'
import { isCalm } from '../../contract/caption.ts'
import { rejectsAll } from './captions/index.ts'
import { serviceCapacity } from './charts.ts'
import { partRegistry } from './diagrams/parts.ts'
import type { ChainWorld } from './model/world.ts'
import type { params } from './params/index.ts'

type Run = Instant<typeof params, ChainWorld>

const { call } = partRegistry.parts
const { onEvent, onState } = createBeatRules<typeof params, ChainWorld>()

const countUnserved = ({ requests: { served } }: Run['world']): number => served.failed + served.rejected
const queueOf = ({ world }: Run): number => world.requests.services.waiting.at(-1)!
const isOverloaded = (run: Run): boolean => run.params.arrivalRate > serviceCapacity(run.params)
/** The service whose calls the diagram follows. */
const nameOf = (run: Run): string => run.params.watched.toUpperCase()

function standing(run: Run): Standing {
  const unserved = countUnserved(run.world) - countUnserved(run.before)
  const losses =
    unserved > 0
      ? `${formatCount(unserved, 'user requests')} failed or ${pluralize(unserved, 'was', 'were')} rejected.`
      : 'No user request has failed.'
  if (run.params.service === 'stopped')
    return ['failed', 'C is still stopped.', `C is still **stopped**, so new requests cannot succeed. ${losses}`]
  if (run.shows(rejectsAll))
    return [
      'failed',
      'Every call is rejected.',
      `C is idle, because the **deadline check** expects no call to finish in time. ${losses}`,
    ]
  if (run.params.service === 'slow')
    return ['caution', 'C is still slow.', `C is still **slow**, so every service before it waits longer. ${losses}`]
  if (run.params.slowShare > 0 && !isOverloaded(run))
    return ['caution', 'Slow calls continue.', `A share of the calls to C is still **slow**. ${losses}`]
  if (isOverloaded(run))
    return [
      'failed',
      'C cannot keep up.',
      `More requests arrive than C can serve, so it is still **overloaded**. ${losses}`,
    ]
  return isCalm(run.caption())
    ? ['fine', 'C keeps up.', `C **keeps up** with its calls, and none is queued. ${losses}`]
    : [
        'caution',
        'The chain has not settled.',
        `C is running, with ${formatCount(queueOf(run), 'calls')} queued, but the chain has **not settled** yet. ${losses}`,
      ]
}

export const beats: LabBeats<typeof params, ChainWorld> = {
  buttons: {
    stop: [
      'stopped service C',
      'service C stopped',
      'Each user request passes along a chain of services, and C is the last.',
      'last',
    ],
    start: ['restored service C', 'service C was restored', 'It takes calls from its queue as usual.', 'last'],
    slow: [
      'slowed service C',
      'service C slowed down',
      'Each user request passes along a chain of services, and C is the last.',
      'last',
    ],
  },
  settings: {
    arrivalRate: ['Each request passes along a chain of services, which ends at C.', 'users'],
    slowShare: ['That share takes far longer at C, the last service in the chain.', 'last'],
    callTimeout: ['A service waits that long for the next one.', 'callers'],
  },
  mechanism: {
    object: 'last',
    purpose: () => [
      'Each call has a timeout.',
      'Each service waits for the next only until a **timeout**. Nothing is abandoned until a call takes that long.',
    ],
    rules: [
      onEvent(
        [call.forsakenInLine, call.forsakenAtWork],
        { key: 'abandoned', role: 'harm', object: 'callers', row: 'signal' },
        (_, run) => [
          'A caller gave up.',
          `A call was still ${run.last(call.forsakenInLine) === run.now ? 'queued' : 'running'} at ` +
            `${nameOf(run)} when a caller **timed out** and stopped waiting. Nobody needs its result any more.`,
        ],
      ),
      onEvent([call.cancelled], { role: 'response' }, (_, run) => [
        'The abandoned call was cancelled.',
        `A **cancellation** told ${nameOf(run)} that the caller had given up. It drops the call, and spends no more time on it.`,
      ]),
      onState(
        { role: 'response', object: 'rejected' },
        ({ before, world }) =>
          world.stats.deadlineRejectedAt > (before.stats.deadlineRejectedAt || 0) && [
            'A hopeless call was rejected.',
            'A call had too little time left before its **deadline**, so it was rejected unstarted. ' +
              'That keeps workers for calls that can still succeed.',
          ],
      ),
      onEvent(
        [call.takenAllTheSame, call.forNobody],
        { role: 'harm', row: 'response' },
        (_, run) =>
          !run.world.rules.cancels && [
            'Work was wasted.',
            `Nobody told ${nameOf(run)} that the caller had given up, ` +
              'so it **wastes** a worker’s time on a result that nobody will read.',
          ],
      ),
      onState(
        { role: 'harm', object: 'users' },
        ({ before, world }) =>
          countUnserved(world) > countUnserved(before) && [
            'The failure reached a user.',
            'No attempt succeeded in time, so **a user’s request failed**. Every service in the chain depends on the next.',
          ],
      ),
      onState(
        { role: 'harm', row: 'response', isDetail: true },
        (run) =>
          queueOf(run) > 1 &&
          !run.follows('abandoned') && [
            'Calls queued at C.',
            `${run.params.service === 'stopped' ? 'C takes no calls' : 'All of C’s workers are busy'}, ` +
              'so calls **queue**. The services before it wait too, while their timeouts run.',
          ],
      ),
    ],
    standing,
  },
}
