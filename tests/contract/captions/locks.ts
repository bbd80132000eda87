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

/** Accepts two stated leaders if one of them won the last election. */
function leaders(run: RunRecorder, text: readonly string[]): readonly (string | number)[] {
  const leading = run.countInStates('election', ['leader'])
  const winner = run.number('election.wins', 'client')
  return leading === 2 && text.includes(String(winner)) ? text.slice(0, 2) : [`${leading} leaders`, winner]
}

export const lockClaims: readonly CaptionClaim[] = [
  [/(\S+) acquisitions? failed so far/, (run) => [run.probe('gaveUp')]],
  [
    /^Client (\d+) holds (?:the lock|lock (1))(?: with (token \d+))?, and (\S+) (?:clients? )?(?:is|are) waiting/,
    (run) => [
      (run.world as LockWorld).groundTruth.holder[0] as number,
      isQuorum(run) ? 1 : run.number('life.acquires', 'lock'),
      token(run.number('life.acquires', 'token')),
      waiting(run),
    ],
  ],
  [/crashed still holds (?:the lock|lock (1)), and (\S+) (?:clients? )?(?:is|are) waiting/, (run) => [1, waiting(run)]],
  [
    /^No client holds (?:the lock|lock (1)), so it is available, and (\S+) (?:clients? )?(?:is|are) waiting/,
    (run) => [1, (run.world as LockWorld).groundTruth.holder[0] ? 'a holder' : waiting(run)],
  ],
  [
    /^Client (\d+) has been granted (?:the lock|lock (1)) but .*, and (\S+) (?:clients? )?(?:is|are) waiting/,
    (run) => [(run.world as LockWorld).groundTruth.holder[0]!, 1, waiting(run)],
  ],
  [
    /^A late release from client (\d+) freed the lock while client (\d+)/,
    (run) => [run.number('life.snatches', 'client'), run.number('life.snatches', 'holder')],
  ],
  [/^Client (\d+) wrote after/, (run) => [run.number('storage.conflicts', 'client')]],
  [/rejected the write of client (\d+)/, (run) => [run.number('storage.rejects', 'client')]],
  [/^The lease of client (\d+) expired/, (run) => [run.number('life.expires', 'client')]],
  [
    new RegExp(
      String.raw`^Client (\d+) thinks it holds (?:the lock|lock (1))(?: with (.*?))?\. ` +
        String.raw`In fact, (?:client (\d+)|nobody) .*, and (\S+) (?:clients? )?(?:is|are) waiting`,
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
