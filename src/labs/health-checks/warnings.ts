import type { Warning } from '../../contract/lab.ts'
import type { params } from './params/index.ts'

/** Warnings for conflicting settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'startupFall',
    when: ({ startTime, startupDelay, startupFall, startupPeriod }) =>
      startupDelay + startupFall * startupPeriod < startTime,
    text:
      'Startup takes {startTime}, longer than this probe allows, ' + 'so pods are killed before they finish starting.',
    acts: [{ at: 1000, do: 'restartAll' }],
    failure: { part: 'container.startupKills' },
    until: 120_000,
    message: 'The startup probe killed a pod that was still starting.',
    example: { startupProbe: true, startupPeriod: 2000, startTime: 20_000 },
    fix: { startupFall: 300 },
  },
  {
    param: 'liveFall',
    when: ({ liveDelay, liveFall, livePeriod, starting, startTime, startupProbe }) =>
      !startupProbe && starting === 'silent' && liveDelay + liveFall * livePeriod < startTime,
    text: 'Startup takes {startTime}, longer than the liveness probe allows, and there is no startup probe to delay it.',
    acts: [{ at: 1000, do: 'restartAll' }],
    failure: { part: 'container.livenessKills' },
    until: 120_000,
    message: 'The liveness probe killed a pod that was still starting.',
    example: { livePeriod: 2000, startTime: 20_000 },
    fix: { startupProbe: true, startupFall: 300 },
  },
]
