import type { Warning } from '../../contract/lab.ts'
import type { params } from './params/index.ts'

/** Warnings about unsafe combinations of settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'ttl',
    when: ({ pauseRate, pauseTime, ttl }) => pauseRate > 0 && ttl <= pauseTime,
    text: 'Pauses average {pauseTime}, but the TTL is only {ttl}. Paused holders will lose the lock without noticing.',
    failure: { part: 'life.expires' },
    until: 120_000,
    message: 'A lease expired while its holder was alive.',
    example: { pauseRate: 0.2, pauseTime: 2000 },
    fix: { ttl: 300_000 },
  },
  {
    param: 'heartbeat',
    when: ({ heartbeat, ttl }) => heartbeat >= ttl,
    text: 'The {ttl} TTL expires before the first heartbeat arrives, so longer work will lose the lock.',
    failure: { part: 'life.expires' },
    until: 60_000,
    message: 'A lease expired before it was renewed.',
    example: { heartbeat: 2000, workTime: 2000 },
    fix: { heartbeat: 100 },
  },
]
