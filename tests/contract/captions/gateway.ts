import { formatDuration } from '../../../src/base/units.ts'
import { failureStatus } from '../../../src/engines/gateway/retry.ts'
import { QUEUED } from '../../../src/kits/requests/calls.ts'
import { countInLastSecond, type GatewayWorld } from '../../../src/labs/api-gateway/model/world.ts'
import type { CaptionClaim, RunRecorder } from './run-recorder.ts'

const worldOf = (run: RunRecorder) => run.world as GatewayWorld

/** Counts occurrences in the second that ended at the last 250 ms tick. */
function lastSecond(run: RunRecorder, ...parts: string[]): number {
  const end = Math.floor(run.now / 250) * 250
  return run.times(parts, end - 1000) - run.times(parts, end)
}

/** The number of failures that each reason accounts for, or NaN if the flowchart recorded fewer such decisions. */
const noRetryClaims = (
  [
    ['retry budget exhausted', 'noBudget', 'tries.noBudget'],
    ['POST already sent', 'postSent', 'tries.givesUp'],
    ['excluded by “Retry on”', 'notRetried', 'tries.givesUp'],
    ['all attempts used', 'noTries', 'tries.givesUp'],
    ['request timeout reached', 'noTime', 'tries.givesUp'],
    ['no other backend left', 'nobody', 'tries.nobody'],
  ] as const
).map(
  ([label, reason, part]): CaptionClaim => [
    new RegExp(`${label} \\((\\S+)\\)`),
    (run) => {
      const count = countInLastSecond(worldOf(run), ({ notRetried }) => notRetried[reason])
      return [count <= lastSecond(run, part) ? count : NaN]
    },
  ],
)

export const gatewayClaims: readonly CaptionClaim[] = [
  ...noRetryClaims,
  [/with (\d+)[,.]/, () => [failureStatus.error]],
  [
    /Backend (\d+) (?:fails|is|refuses)/,
    (run, [n = '']) => [String(run.setting(`backend${n}`)) === 'healthy' ? 'none' : n],
  ],
  [/sends it (\d+)% of all attempts/, (run) => [Math.round(100 * run.probe('watchedShare'))]],
  [
    /have ejected (\d+) of (\d+)/,
    (run) => [
      run.times('backend.barred') - run.times(['backend.recovers', 'backend.returns']),
      run.setting('backends'),
    ],
  ],
  [
    /(\S+) attempts are queued/,
    (run) => [worldOf(run).requests.calls.phase.filter((index) => index === QUEUED).length],
  ],
  [/No traffic reaches (\S+) of (\S+) backends/, (run) => [run.probe('idleBackends'), run.setting('backends')]],
  [/reconnect only after about (.*?)\.(?: |$)/, (run) => [formatDuration(run.setting('maxConnectionAge'))]],
  [/its limit of (\S+) concurrent/, (run) => [run.setting('maxRequests')]],
  [/still handling (\S+)\./, (run) => [worldOf(run).open.filter(Boolean).length]],
  [/Rate limits rejected (\S+) of/, (run) => [lastSecond(run, 'gates.beforeRefused', 'gates.afterRefused')]],
  [
    /In the last second, (\d+) of (\d+)/,
    (run, [, all]) => [
      Math.round(run.probe('hurtNow') * Number(all)),
      Math.min(Number(all), lastSecond(run, 'messages.answer')),
    ],
  ],
]
