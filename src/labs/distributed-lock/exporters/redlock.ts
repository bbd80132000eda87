import type { Millis } from '../../../base/units.ts'
import { fileText, formatComments } from '../../../formats/export.ts'
import { formatDecimal, type LockSettings } from './settings.ts'

/** Converts the range of the first backoff delay into the library's fixed delay ± jitter. */
function delayOf(settings: LockSettings): { readonly delay: Millis; readonly jitter: Millis } {
  const maxDelay = settings.backoffLongest
  const base = Math.min(settings.backoffBase, maxDelay)
  switch (settings.backoff) {
    case 'none':
      return { delay: 1, jitter: 0 }
    case 'fixed':
    case 'exponential':
      return { delay: base, jitter: 0 }
    case 'equalJitter':
      return { delay: 0.75 * base, jitter: 0.25 * base }
    case 'fullJitter':
      return { delay: base / 2, jitter: base / 2 }
    case 'decorrelated': {
      const max = Math.min(3 * base, maxDelay)
      return { delay: (base + max) / 2, jitter: (max - base) / 2 }
    }
  }
}

/** The library rejects an automatic extension scheduled sooner than this after acquisition. */
const MIN_EXTENSION_DELAY: Millis = 100

function notesOf(settings: LockSettings): readonly string[] {
  const notes = [
    'Requires the version 5 beta: npm install redlock@5.0.0-beta.2. Version 4 has a different API.',
    'Use five independent masters without replicas. The library computes the quorum and validity time.',
  ]
  if (settings.clockDriftShare !== 0.01) notes.push('The drift factor differs from the usual 0.01.')
  if (settings.backoff === 'none')
    notes.push('Immediate retries are not recommended, so the retry delay is set to 1 ms.')
  if (!['none', 'fixed'].includes(settings.backoff)) {
    notes.push('This library has no exponential backoff. Every retry uses the first delay, plus or minus jitter.')
  }

  notes.push('Do not step the masters’ clocks, and wait for the longest TTL before restarting a crashed master.')
  return notes
}

/** Generates a five-node configuration for the Node.js Redlock library. */
export function exportRedlock(settings: LockSettings): string {
  const { delay, jitter } = delayOf(settings)
  const wait = Math.max(1, Math.round(delay))
  const extendAt = Math.max(0, Math.min(settings.ttl - settings.heartbeat, settings.ttl - MIN_EXTENSION_DELAY))
  const extended = settings.heartbeat > 0 && settings.heartbeat < settings.ttl
  return fileText([
    ...formatComments('//', notesOf(settings)),
    "import Redis from 'ioredis'",
    "import Redlock from 'redlock'",
    '',
    `const TTL = ${settings.ttl}`,
    // biome-ignore lint/suspicious/noTemplateCurlyInString: the exported file has the template
    'const nodes = [1, 2, 3, 4, 5].map((n) => new Redis({ host: `redis-${n}` }))',
    '',
    'export const redlock = new Redlock(nodes, {',
    `  driftFactor: ${formatDecimal(settings.clockDriftShare, 4)},`,
    '  // The approximate number of retries that fit within the acquire timeout.',
    `  retryCount: ${Math.ceil(settings.acquireTimeout / wait)},`,
    `  retryDelay: ${wait},`,
    `  retryJitter: ${Math.round(jitter)},`,
    ...(extended ? [`  automaticExtensionThreshold: ${Math.round(extendAt)},`] : []),
    '})',
    '',
    ...(extended
      ? [
          '// `work` gets a signal that is aborted when an extension fails.',
          'export const hold = (resource, work) => redlock.using([resource], TTL, work)',
        ]
      : [
          '// The lock is never extended, so the work must finish before it expires.',
          'export async function hold(resource, work) {',
          '  const lock = await redlock.acquire([resource], TTL)',
          '  try {',
          '    return await work(lock.expiration)',
          '  } finally {',
          '    await lock.release()',
          '  }',
          '}',
        ]),
  ])
}
