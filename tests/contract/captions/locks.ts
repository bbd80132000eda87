import { formatDuration, type Millis } from '../../../src/base/units.ts'
import type { LockWorld } from '../../../src/labs/distributed-lock/model/world.ts'
import type { CaptionClaim, RunRecorder } from './run-recorder.ts'

const rounded = (time: Millis): string => formatDuration(time < 1000 ? Math.round(time) : Math.round(time / 10) * 10)
const token = (value: number): string => `token ${value}`
const waiting = (run: RunRecorder): string | number => run.probe('waiting') || 'nobody'
/** The remaining pause time of the named client. */
const remainingPause = (run: RunRecorder, client: string | undefined): string =>
  rounded((run.world as LockWorld).actors.find(({ lock }) => lock.number === Number(client))!.pausedUntil - run.now)

/** With a quorum, the lifecycle diagram follows one server, which need not agree with the majority. */
const isQuorum = (run: RunRecorder): boolean => run.params['service'] === 'quorum'
const actualHolder = (run: RunRecorder): number =>
  isQuorum(run) ? (run.world as LockWorld).groundTruth.holder[0]! : run.number('life.acquires', 'client')

/** Accepts the stated time if it is consistent with the network delay after the grant. */
function expectedHoldTime(run: RunRecorder, client: string | undefined, text = ''): string {
  // The next client may already hold the lock while its notification is in flight.
  if (run.number('life.acquires', 'client') !== Number(client)) return text
  const reported = Number.parseFloat(text) * (text.endsWith(' ms') ? 1 : 1000)
  const since = run.now - run.last('life.acquires')
  // A client counts from when it learns of the grant, which random pauses and a slow network can delay without limit.
  const maxDelay = run.setting('pauseRate') > 0 || run.setting('latency') + run.setting('jitter') > 100 ? Infinity : 200
  return reported <= since + 5 && reported >= since - maxDelay ? text : rounded(since)
}

/** Accepts two stated leaders if one of them won the last election. */
function leaders(run: RunRecorder, text: readonly string[]): readonly (string | number)[] {
  const leading = run.countInStates('election', ['leader'])
  const winner = run.number('election.wins', 'client')
  return leading === 2 && text.includes(String(winner)) ? text.slice(0, 2) : [`${leading} leaders`, winner]
}

export const lockClaims: readonly CaptionClaim[] = [
  [/(\S+) acquisitions? failed so far/, (run) => [run.probe('gaveUp')]],
  [/^At (\S+) the storage/, (run) => [run.at('storage.rejects')]],
  [
    /^Client (\d+) has held lock (1)(?: with (token \d+))? for (.*?); (\S+) (?:clients? )?(?:is|are) waiting/,
    (run, [client, , , since]) => [
      (run.world as LockWorld).groundTruth.holder[0] as number,
      isQuorum(run) ? 1 : run.number('life.acquires', 'lock'),
      token(run.number('life.acquires', 'token')),
      expectedHoldTime(run, client, since),
      waiting(run),
    ],
  ],
  [
    /^Lock (1) is still held by a client that crashed; (\S+) (?:clients? )?(?:is|are) waiting/,
    (run) => [1, waiting(run)],
  ],
  [/^Lock (1) is free as far as the clients know; (\S+) (?:clients? )?(?:is|are) waiting/, (run) => [1, waiting(run)]],
  [
    /^Client (\d+) wrote(?: with (token \d+))? after client (\d+) took over, causing a conflict at ([\d:.]+\d)/,
    (run) => [
      run.number('storage.conflicts', 'client'),
      token(run.number('storage.conflicts', 'token')),
      run.number('storage.conflicts', 'holder'),
      run.at('storage.conflicts'),
    ],
  ],
  [
    /rejected client (\d+): its token (\d+) was lower than (\d+),/,
    (run) => ['client', 'token', 'highest'].map((name) => run.number('storage.rejects', name)),
  ],
  [
    /^Lock (1) of client (\d+) expired at ([\d:.]+\d), (.*?) after the grant/,
    (run) => [
      1,
      run.number('life.expires', 'client'),
      run.at('life.expires'),
      rounded(run.number('life.expires', 'held')),
    ],
  ],
  [
    new RegExp(
      String.raw`^Client (\d+) thinks it holds lock (1)(?: with (.*?))?\. ` +
        String.raw`In fact, (?:client (\d+)|nobody) .*; (\S+) (?:clients? )?(?:is|are) waiting`,
    ),
    (run, [client = '', , text = '']) => [client, 1, text, actualHolder(run), waiting(run)],
  ],
  [/^Client (\d+) .*paused for another (\S+ m?s)/, (run, [client = '']) => [client, remainingPause(run, client)]],
  [/In fact, client (\d+) holds it\.$/, (run) => [actualHolder(run)]],
  [
    /^Clients (\d+) and (\d+) are both acting as leader\. The old one stops only at its renew deadline of (.*?), even though/,
    (run, clients) => [...leaders(run, clients), formatDuration(run.setting('renewDeadline'))],
  ],
  [
    /^Client (\d+) became leader at ([\d:.]+\d) .* unchanged for (.*?)\. leaderTransitions is (\d+)/,
    (run) => [
      run.number('election.wins', 'client'),
      run.at('election.wins'),
      formatDuration(run.setting('leaseDuration')),
      run.number('election.wins', 'transitions'),
    ],
  ],
  [
    /^Client (\d+) stopped after failing to renew for (.*?); its renew deadline is (.*?)\. There is no leader/,
    (run, [, tried = '']) => [
      run.number('election.stops', 'client'),
      run.number('election.stops', 'tried') >= run.setting('renewDeadline') ? tried : 'too short',
      formatDuration(run.setting('renewDeadline')),
    ],
  ],
  [/^Client (\d+) cannot renew the Lease/, (run) => [run.number('election.wins', 'client')]],
  [
    /^Client (\d+) leads with leaderTransitions (\d+), and renews every (.*?)\.(?!\d)/,
    (run) => [
      run.number('election.wins', 'client'),
      run.number('election.wins', 'transitions'),
      formatDuration(run.setting('retryPeriod')),
    ],
  ],
]
