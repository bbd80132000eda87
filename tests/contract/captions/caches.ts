import { formatRoundedDuration } from '../../../src/base/units.ts'
import type { CaptionClaim, RunRecorder } from './run-recorder.ts'

const refreshing = (run: RunRecorder): number =>
  run.times(['read.queries', 'read.bypasses']) -
  run.times(['read.stores', 'read.storesOutdated', 'read.discards', 'read.fails'])

export const herdClaims: readonly CaptionClaim[] = [
  [/(\S+) reads? failed so far/, (run) => [run.probe('failed')]],
  [/database has (\S+) quer/, (run) => [run.probe('running')]],
  [/([\d,]+) readers? (?:is|are) waiting/, (run) => [run.probe('reads') - run.probe('served') - run.probe('failed')]],
  [/(\S+) readers are recomputing/, (run) => [refreshing(run)]],
  [/version (\d+) of (\d+)/, (run) => ['stored', 'current'].map((name) => run.number('read.storesOutdated', name))],
  [
    /absent since (.+?s)\./,
    (run) => [
      formatRoundedDuration(
        run.last(run.latest(['entry.expires', 'entry.graceEnds', 'entry.drops', 'entry.dropsStale'])),
      ),
    ],
  ],
  [
    /lock is held for another (.+?);/,
    (run) => [formatRoundedDuration(run.last('read.queries') + run.setting('lockTtl') - run.now)],
  ],
]
