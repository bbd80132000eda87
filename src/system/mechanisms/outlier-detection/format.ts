import { formatCount, formatPercent } from '../../../base/units.ts'
import { outlierDefaults } from '../../../engines/health/outlier.ts'
import { duration, flag, integer, ratio, type SectionOf } from '../../format/field.ts'
import type { ClientSpec, OutlierDetectionSpec } from '../../format/types.ts'
import type { Finding } from '../../format/warnings/finding.ts'
import type { CallSurroundings, MechanismFormat } from '../format.ts'

const section: SectionOf<OutlierDetectionSpec> = {
  label: 'Outlier detection',
  help: 'Stops selecting a replica for a while after consecutive errors. Each calling replica decides for itself, as Envoy does.',
  fields: {
    consecutiveErrors: integer(
      'Consecutive errors',
      'A replica is ejected after this many errors or timeouts in a row. A 429 is not an error.',
      { default: outlierDefaults.errorsInRow, usual: [3, 20], realKey: 'consecutive_5xx' },
    ),
    maxEjectionPercent: ratio(
      'Maximum ejected',
      'The percentage of the replicas that may be ejected at the same time.',
      {
        default: outlierDefaults.maxEjectionRatio,
        usual: [0.1, 0.5],
        realKey: 'max_ejection_percent',
      },
    ),
    alwaysEjectOneHost: flag('Always eject one', 'One replica may be ejected even if that exceeds the maximum.', {
      realKey: 'always_eject_one_host',
    }),
    baseEjectionTime: duration('Base ejection time', 'The nth ejection of a replica lasts n times this long.', {
      default: outlierDefaults.baseEjection,
      min: 1,
      usual: [5000, 300_000],
      realKey: 'base_ejection_time',
    }),
    maxEjectionTime: duration(
      'Maximum ejection time',
      'The upper limit on an ejection, unless the base ejection time is longer.',
      {
        default: outlierDefaults.maxEjectionTime,
        min: 1,
        advanced: true,
        usual: [30_000, 600_000],
        realKey: 'max_ejection_time',
      },
    ),
    interval: duration('Sweep interval', 'The time between the checks that end expired ejections.', {
      default: outlierDefaults.interval,
      min: 100,
      advanced: true,
      usual: [1000, 30_000],
      realKey: 'interval',
    }),
    panicThreshold: ratio(
      'Panic threshold',
      'Ejections are ignored while fewer than this percentage of the replicas remain. Istio’s default is 0.',
      { default: 0.5, advanced: true, usual: [0, 0.5], realKey: 'healthy_panic_threshold' },
    ),
  },
}

function warnings({ outlierDetection }: ClientSpec, { callee }: CallSurroundings): Finding[] {
  const { alwaysEjectOneHost, maxEjectionPercent, panicThreshold } = outlierDetection!
  const replicas = Math.max(callee.replicas, callee.autoscaler?.max ?? 0)
  if (!alwaysEjectOneHost && Math.round(100 * maxEjectionPercent) * replicas < 100)
    return [
      [
        'outlierDetection.maxEjectionPercent',
        `No replica can be ejected: ${formatPercent(maxEjectionPercent)} of ${formatCount(replicas, 'replicas')} is less ` +
          'than one. Raise “maxEjectionPercent” or set “alwaysEjectOneHost”.',
      ],
    ]
  return [
    replicas === 1 &&
      panicThreshold > 0 && [
        'outlierDetection',
        'Outlier detection has no effect: ejecting the only replica starts panic mode, which still selects it.',
      ],
  ]
}

export const outlierFormat: MechanismFormat<OutlierDetectionSpec, ClientSpec, CallSurroundings> = { section, warnings }
