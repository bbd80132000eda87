import { formatDuration, formatQuantity } from '../../../src/base/units.ts'
import type { CaptionClaim, RunRecorder } from './run-recorder.ts'

const release = (run: RunRecorder): string => run.latest(['machine.releases', 'machine.retries', 'machine.startsOver'])

export const releaseClaims: readonly CaptionClaim[] = [
  [/^Version (\d)/, (run) => [run.number(release(run), 'version') || 1]],
  [/affected (\S+) users?/, (run) => [run.probe('hurt')]],
  [/(\S+) of the traffic/, (run) => [formatQuantity(run.probe('share'), 'share')]],
  [/(\S+) of (\S+) requests? failed so far/, (run) => [run.probe('failed') + run.probe('refused'), run.probe('calls')]],
  [/(\S+) requests? got a 502/, (run) => [run.probe('badGateway')]],
  [/Removing an endpoint takes (.+?)\. /, (run) => [formatDuration(run.setting('endpointLag'))]],
  [/ends the preStop hook after (.+?)\. /, (run) => [formatDuration(run.setting('grace'))]],
  [/because (\S+) checks? failed/, (run) => [run.number(run.latest(['machine.fails', 'machine.failsLate']), 'bad')]],
  [/(?:not ready within|became available for) (.+?)\. /, (run) => [formatDuration(run.setting('deadline'))]],
  [/Its weight is (\S+),/, (run) => [formatQuantity(run.number('machine.weighs', 'weight'), 'share')]],
  [/on (\S+) ready/, (run) => [run.probe('available2')]],
  [/([\d,]+) of (\S+) failed/, (run) => [run.number('judge.bad', 'failed'), run.number('judge.bad', 'answers')]],
  [/check \((\S+ ms)\)/, (run) => [formatDuration(run.number('judge.slow', 'time'))]],
  [
    /After (\S+) more/,
    (run) => [
      run.setting('failureLimit') + 1 - run.times(['judge.bad', 'judge.slow', 'judge.blames'], run.last(release(run))),
    ],
  ],
]
