import { formatDuration, formatEventTime, formatNumber, formatQuantity } from '../../../src/base/units.ts'
import { FIRST_NAIVE_LIMITER, lanes } from '../../../src/labs/rate-limiting/model/lanes.ts'
import type { LimiterWorld } from '../../../src/labs/rate-limiting/model/world.ts'
import type { CaptionClaim, RunRecorder } from './run-recorder.ts'

const formatRatio = (value: number): string => formatQuantity(value, 'share')
const worldOf = (run: RunRecorder): LimiterWorld => run.world as LimiterWorld

/** Returns the index of the limiter that a caption calls "the naive sliding log" or "GCRA". */
function findLimiter(name: string): number {
  if (/multi-tier limiter$/.test(name)) return lanes.findIndex(({ key }) => key === 'gates')
  const isNaive = name.includes('naive')
  const label = name.replace(/^.*(?:the |naive )/i, '').replace('distributed window', 'distributed')
  return lanes.findIndex(
    (lane, at) => at >= FIRST_NAIVE_LIMITER === isNaive && lane.label.toLowerCase() === label.toLowerCase(),
  )
}

/** Replaces each limiter's count in a caption with the expected one. */
const admitted = (list: string, of: (lane: number) => number): string =>
  list.replace(
    /((?:the |GCRA)[^,\d]*?) allowed (\d[\d,]*)(?=,| and|$)/g,
    (_, name: string) => `${name} allowed ${formatNumber(of(findLimiter(name)))}`,
  )

export const limiterClaims: readonly CaptionClaim[] = [
  [
    /Of (\S+) calls? so far, (.* allowed .*)\.$/,
    (run, [, list = '']) => {
      const { totals } = worldOf(run)
      return [run.probe('calls'), admitted(list, (lane) => totals.admitted[lane] as number)]
    },
  ],
  [
    /Of (\S+) calls? from user .* so far, (.* allowed .*)\.$/,
    (run, [, list = '']) => {
      const { stats } = worldOf(run)
      return [stats.arrived, admitted(list, (lane) => stats.admitted[lane] as number)]
    },
  ],
  [
    /Of (\S+) calls? since ([\d:.]+\d), (.* allowed .*)\.$/,
    (run, [, , list = '']) => {
      const { stats } = worldOf(run)
      return [stats.arrived, formatEventTime(stats.since), admitted(list, (lane) => stats.admitted[lane] as number)]
    },
  ],
  [/No call has arrived since ([\d:.]+\d)/, (run) => [formatEventTime(worldOf(run).stats.since)]],
  [
    /Of the burst of (\S+) calls at ([\d:.]+\d), (.* allowed .*)\.$/,
    (run, [, , list = '']) => {
      const { burst, stats } = worldOf(run)
      const since = (lane: number): number => (stats.admitted[lane] as number) - (burst.before[lane] as number)
      return [burst.calls, formatEventTime(burst.at), admitted(list, (lane) => Math.min(burst.calls, since(lane)))]
    },
  ],
  [
    /Of (\S+) calls? arriving at random, .* rejected (\S+)\. Theory predicts a long-run rate of (\S+)\.$/,
    (run) => [run.probe('calls'), formatRatio(run.probe('refusedShare')), formatRatio(run.probe('expectedRefused'))],
  ],
  [
    /Of (\S+) calls? arriving at random since ([\d:.]+\d), .* rejected (\S+)\. Theory predicts .* of (\S+)\.$/,
    (run) => [
      worldOf(run).stats.arrived,
      formatEventTime(worldOf(run).stats.since),
      formatRatio(run.probe('refusedShare')),
      formatRatio(run.probe('expectedRefused')),
    ],
  ],
  [
    /^(.*) allowed (\S+) calls in the (.*?) from ([\d:.]+\d), exceeding its limit of (\S+):/,
    (run, [name = '']) => {
      const { peak: max, peakAt } = worldOf(run).stats
      const lane = findLimiter(name)
      const window = run.setting('window')
      return [
        name,
        max[lane] as number,
        formatDuration(window),
        formatEventTime((peakAt[lane] as number) - window),
        run.setting('limit'),
      ]
    },
  ],
  [
    /the counter reset at ([\d:.]+\d)\.$/,
    (run) => {
      const window = run.setting('window')
      const end = worldOf(run).stats.peakAt[findLimiter('the fixed window')] as number
      return [formatEventTime(Math.floor(end / window) * window)]
    },
  ],
  [/each of (\S+) gateways/, (run) => [run.setting('gateways')]],
  [/clock is off by (.*?),/, (run) => [formatDuration(Math.abs(run.setting('skew')))]],
  [
    /^(.*) has rejected (?:calls from user (1), and also )?(\S+) of other users’/,
    (run, [name = '']) => {
      const { totals } = worldOf(run)
      const lane = findLimiter(name.replace(/^The/, 'the'))
      const others = (totals.refused[lane] as number) - (totals.refusedFirst[lane] as number)
      return [name, 1, formatRatio(others / (totals.calls - totals.first))]
    },
  ],
  [
    /^(.*) has rejected calls from user (1) only.*(unaffected|earlier)/,
    (run, [name = '']) => {
      const { refused, refusedFirst } = worldOf(run).totals
      const lane = findLimiter(name.replace(/^The/, 'the'))
      return [
        name,
        refused[lane] === refusedFirst[lane] ? 1 : 'others too',
        run.probe('droppedOthers') > 0 ? 'earlier' : 'unaffected',
      ]
    },
  ],
  [
    /^The bucket held (\S+) tokens at ([\d:.]+\d)\. After (.*?) a call found (\S+) and left (\S+)\.$/,
    (run, [, , after = '']) => {
      const { at, tokens } = worldOf(run).manualTokens
      const grown = tokens + run.setting('refill') * Number.parseFloat(after)
      const found = Math.min(run.setting('capacity'), grown)
      return [tokens, formatEventTime(at), after, found, found - run.setting('cost')]
    },
  ],
]
