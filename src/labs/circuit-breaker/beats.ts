import { formatCount, formatDuration, formatNumber } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Outcomes, type Wording } from '../../contract/beats.ts'
import { TIMEOUT } from '../../kits/faults.ts'
import { type BreakerCondition, overloadCycle } from './captions/index.ts'
import { probeHangs } from './captions/tripped.ts'
import { partRegistry } from './diagrams/parts.ts'
import { DOWN, LATE, QUEUED, rankObstacles, SLOWED } from './model/obstacles.ts'
import type { BreakerWorld } from './model/world.ts'
import type { params } from './params/index.ts'

type Run = Instant<typeof params, BreakerWorld>

const { flow, machine, threads } = partRegistry.parts
const { onCaption, onEvent } = createBeatRules<typeof params, BreakerWorld>()

const obstacles: Readonly<Record<number, string>> = {
  [DOWN]: 'the backend was down',
  [SLOWED]: 'the backend was slow',
  [QUEUED]: 'the backend was overloaded',
  [LATE]: 'its work took too long',
}

/** Gives the recorded cause of the call that has just failed. */
function because({ params: { backend }, world }: Run): string {
  const [met = -1] = rankObstacles(world, 1)
  if (met === DOWN && backend !== 'down') return 'because it was sent during the outage'
  const obstacle = obstacles[met]
  if (obstacle) return `because ${obstacle}`
  return world.failedWith === TIMEOUT ? 'because no response came' : 'with an error'
}

const rejection = (run: Run): string => (run.params.fallback ? 'a fallback response' : 'an error')
const isFaulty = (run: Run): boolean => run.params.backend !== 'up' || run.params.connectionErrors > 0

const opened = (run: Run, cause: string): Wording => [
  'The breaker opened.',
  `${cause}, so the breaker **opened**: it stops calling the backend. Callers get ${rejection(run)} at once.`,
]

const describePassing = ({ world }: Run): string =>
  `The breaker is **${world.audit.state === 'disabled' ? 'disabled' : 'closed'}**, so every call goes to the backend.`

function tellCalm(run: Run): Wording {
  const hasFailed = run.world.totals.failed > run.before.totals.failed
  const title = hasFailed ? 'No call has failed lately.' : 'No call has failed.'
  return [
    title,
    `${isFaulty(run) ? `${title.slice(0, -1)}, although the fault remains.` : title} ${describePassing(run)}`,
  ]
}

const unprotectedCalls = {
  down: 'The backend is down and cannot serve calls.',
  overloaded: 'Calls time out in the backend’s queue.',
  slow: 'The backend is slow.',
  failing: 'Some calls are failing.',
}

const outcomes: Outcomes<typeof params, BreakerWorld, BreakerCondition> = {
  closed: (_, run) => tellCalm(run),
  unprotected: ({ backend }, run) =>
    backend === 'up'
      ? tellCalm(run)
      : ['Nothing protects the calls.', `${unprotectedCalls[backend]} ${describePassing(run)}`],
  strained: ({ trouble }, run) => [
    `The backend is ${trouble}.`,
    `The backend is ${trouble}, but no call has failed lately. ${describePassing(run)}`,
    'backend',
  ],
  unanswered: () => [
    'Calls still go to the backend.',
    'The backend is down. The breaker is still **closed**, because it learns of a failure only when a call times out.',
  ],
  tolerating: ({ isSlow }) => [
    isSlow ? 'Some calls were slow.' : 'Some calls failed.',
    `The breaker has counted ${isSlow ? 'slow' : 'failed'} calls, but too few to open. ` +
      'It is **closed**, so every call goes to the backend.',
  ],
  overflowing: ({ lock }) => [
    'Calls overflow their queue.',
    `The breaker is closed, but calls are **rejected** because too many wait for ${lock ? 'its lock' : 'a thread'}.`,
  ],
  tripped({ isProbing }, run) {
    const isDown = run.params.backend === 'down'
    return isProbing
      ? [
          'The breaker is testing the backend.',
          'The breaker is **half-open**: only test calls, called probes, reach the backend' +
            `${isDown ? ', which is still down' : ''}. Other callers are rejected until the probes succeed.`,
        ]
      : [
          'Callers are rejected.',
          `The breaker is **open**${isDown ? ', and the backend is still down' : ''}. ` +
            `Callers get ${rejection(run)} at once, until test calls succeed.` +
            (isFaulty(run) ? '' : ` Its recovery timeout is ${formatDuration(run.params.openWait)}.`),
        ]
  },
  probeHangs: ({ probeTimeout }) => [
    'The breaker waits for a probe.',
    'The breaker is **half-open**, and rejects every call while its probe hangs. ' +
      `That probe’s timeout is ${formatDuration(probeTimeout)}.`,
  ],
  forced: (_, run) => [
    'The breaker stays open.',
    `The breaker is **forced open**. Every caller gets ${rejection(run)} until it is reset.`,
  ],
  overloadCycle: () => [
    'The backend cannot keep up.',
    'More calls arrive than the backend can serve. ' +
      'It is **overloaded** whenever the breaker closes, and callers are rejected whenever it opens.',
    'backend',
  ],
}

export const beats: LabBeats<typeof params, BreakerWorld> = {
  buttons: {
    kill: [
      'took the backend down',
      'the backend went down',
      'It can no longer serve calls, but nothing tells the callers that.',
      'backend',
    ],
    heal: [
      'restored the backend',
      'the backend was restored',
      'The breaker is not told: it learns only from the calls that it lets through.',
      'backend',
    ],
    burst: ['sent a burst of calls', 'a burst of calls arrived', 'They all arrive at the same instant.', 'users'],
    force: [
      'forced the breaker open',
      'the breaker was forced open',
      'It rejects every call until it is reset.',
      'breaker',
    ],
    disable: ['disabled the breaker', 'the breaker was disabled', 'It allows every call until it is reset.', 'breaker'],
    reset: ['reset the breaker', 'the breaker was reset', 'It forgets the failures that it had counted.', 'breaker'],
  },
  settings: {
    arrivalRate: ['That is how often users call the backend.', 'users'],
    connectionErrors: ['That share of calls cannot connect to the backend.', 'backend'],
    openWait: ['An open breaker waits that long before it tests the backend.', 'breaker'],
    failuresToOpen: ['After that many recent failures, the breaker stops calling the backend.', 'breaker'],
    probesToClose: ['That many test calls must succeed before all calls pass again.', 'breaker'],
    simultaneous: ['That many threads ask the breaker at the same instant.', 'users'],
    lock: ['With the lock, threads ask the breaker one at a time.', 'breaker'],
  },
  mechanism: {
    object: 'breaker',
    purpose: () => [
      'The breaker watches for failures.',
      'A **circuit breaker** counts the calls that fail. It stops calling the backend only when too many do.',
    ],
    rules: [
      onEvent([machine.opens], { role: 'response', row: 'signal' }, ({ failures, seen }, run) =>
        opened(
          run,
          run.world.milestones.openedBy === 'consecutive'
            ? `${formatCount(failures, 'calls')} in a row failed`
            : `${formatNumber(failures)} of the last ${formatCount(seen, 'calls')} failed`,
        ),
      ),
      onEvent([machine.opensSlow], { role: 'response', row: 'signal' }, (_, run) =>
        opened(run, 'Too many recent calls were slow'),
      ),
      onEvent([flow.fails, flow.uncounted], { role: 'harm', object: 'users' }, (_, run) => {
        if (run.world.audit.state === 'open' && run.last(machine.opens) < run.now) return undefined
        const counts =
          run.last(flow.fails) === run.now && run.world.audit.state === 'closed'
            ? ' The breaker counts such failures.'
            : ''
        return run.world.failedWith === TIMEOUT
          ? [
              'A caller waited, and then failed.',
              `A caller waited ${formatDuration(run.params.callTimeout)} and **timed out**, ${because(run)}.${counts}`,
            ]
          : ['Calls began to fail.', `A call **failed** ${because(run)}.${counts}`]
      }),
      onEvent([machine.closes], { role: 'recovery' }, ({ successes }) => [
        'The breaker closed.',
        `${formatCount(successes, 'test calls')} succeeded, so the breaker **closed**. Every call goes to the backend again.`,
      ]),
      onEvent([threads.doubles], { role: 'harm', row: 'signal' }, () => [
        'Threads raced for one permit.',
        'Without the lock, several threads saw the **same free permit**. Each sent a test call, so the backend got too many.',
      ]),
      onEvent(
        [machine.opens],
        { role: 'harm', object: 'backend' },
        (_, run) =>
          run.since(machine.closes) > 0 &&
          run.shows(overloadCycle) && [
            'The overload came back.',
            'Once the breaker closed, the full load overwhelmed the backend again, so it **opened again**. ' +
              'A breaker cannot add capacity.',
          ],
      ),
      onCaption(probeHangs, { role: 'harm' }, () => [
        'A probe is hanging.',
        'A test call, called a probe, has had **no response**. The breaker rejects every other call while it waits.',
      ]),
      onEvent([machine.reopens], { role: 'response' }, ({ wait }, run) => [
        'The breaker tried again, and reopened.',
        'The breaker let a test call through. ' +
          (run.last(flow.probeFails) === run.now && !run.params.slow && run.world.failedAt === run.now
            ? `It failed ${because(run)}`
            : 'The test did not pass') +
          ', ' +
          `so the breaker **reopened** for ${formatDuration(Math.round(wait))}.`,
      ]),
      onEvent([machine.givesUp, machine.presumes], { role: 'response' }, (_, { world }) => [
        'The test took too long.',
        'The test calls gave no verdict in time, ' +
          'so the breaker ' +
          (world.audit.state === 'open'
            ? '**reopened**, and keeps rejecting calls'
            : '**closed**, and lets every call through') +
          '.',
      ]),
      onEvent(
        [machine.halfOpens],
        { role: 'response', isDetail: true },
        ({ wait }, run) =>
          !isFaulty(run) && [
            'The breaker tried again.',
            `After waiting ${formatDuration(Math.round(wait))}, the breaker is **half-open**: ` +
              'it lets test calls, called probes, through to see whether the backend has recovered.',
          ],
      ),
    ],
    outcomes,
  },
}
