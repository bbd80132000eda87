import { fileText, formatComments } from '../../../formats/export.ts'
import { fencingNotes, type LockSettings } from './settings.ts'

/** Returns a JavaScript expression for the backoff delay after the zero-based `attempt`. */
function backoffExpression({ backoff, backoffBase: base, backoffLongest: maxDelay }: LockSettings): string {
  const doubled = `Math.min(${maxDelay}, ${base} * 2 ** attempt)`
  switch (backoff) {
    case 'none':
      return '0'
    case 'fixed':
      return String(Math.min(base, maxDelay))
    case 'exponential':
      return doubled
    case 'equalJitter':
      return `(${doubled} / 2) * (1 + Math.random())`
    case 'fullJitter':
      return `${doubled} * Math.random()`
    case 'decorrelated':
      return `Math.min(${maxDelay}, ${base} + Math.random() * (3 * wait - ${base}))`
  }
}

function notesOf(settings: LockSettings): readonly string[] {
  const notes = ['For a single Redis node. A failover can lose the lock, causing two holders and repeated tokens.']

  if (settings.releaseBy === 'anyone')
    notes.push('Unconditional release (DEL) is not exported. The script always checks the owner ID.')
  if (settings.backoff === 'none') notes.push('Without backoff, a denied client retries in a tight loop.')
  return [...notes, ...fencingNotes(settings, 'lock.token')]
}

const scripts = [
  '// Acquires the lock and increments the token atomically. The counter has no TTL, so tokens never reset.',
  'const ACQUIRE = `',
  "if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then",
  "  return redis.call('INCR', KEYS[2])",
  'end',
  'return 0`',
  '',
  'const EXTEND = `',
  "if redis.call('GET', KEYS[1]) == ARGV[1] then",
  "  return redis.call('PEXPIRE', KEYS[1], ARGV[2])",
  'end',
  'return 0`',
  '',
  'const RELEASE = `',
  "if redis.call('GET', KEYS[1]) == ARGV[1] then",
  "  return redis.call('DEL', KEYS[1])",
  'end',
  'return 0`',
]

const acquiring = (settings: LockSettings): readonly string[] => [
  '// Returns the lock, or null after the acquire timeout.',
  'export async function acquire(resource) {',
  '  const owner = randomUUID()',
  '  const giveUpAt = performance.now() + ACQUIRE_TIMEOUT',
  `  let wait = ${settings.backoffBase}`,
  '  for (let attempt = 0; ; attempt += 1) {',
  '    const sentAt = performance.now()',
  '    const token = await redis.eval(ACQUIRE, 2, lockKey(resource), tokenKey(resource), owner, TTL)',
  '    if (token > 0) return { resource, owner, token, validUntil: sentAt + TTL - MARGIN }',
  '    const left = giveUpAt - performance.now()',
  '    if (left <= 0) return null',
  `    wait = ${backoffExpression(settings)}`,
  '    await sleep(Math.min(wait, left))',
  '  }',
  '}',
]

const extending = ({ heartbeat }: LockSettings): readonly string[] =>
  heartbeat === 0
    ? ['// The lock is never extended, so the work must finish before lock.validUntil.']
    : [
        '// Extends the lock until the returned function is called. Calls `lost` once if the lock is lost.',
        'export function keep(lock, lost) {',
        '  let over = false',
        '  const end = () => {',
        '    if (over) return',
        '    over = true',
        '    clearInterval(timer)',
        '    lost()',
        '  }',
        '  const timer = setInterval(async () => {',
        '    const sentAt = performance.now()',
        '    if (sentAt >= lock.validUntil) return end()',
        '    const extended = await redis.eval(EXTEND, 1, lockKey(lock.resource), lock.owner, TTL).catch(() => null)',
        '    if (extended === 1) lock.validUntil = sentAt + TTL - MARGIN',
        '    else if (extended === 0) end()',
        '  }, HEARTBEAT)',
        '  return () => {',
        '    over = true',
        '    clearInterval(timer)',
        '  }',
        '}',
      ]

/** Generates a Node.js Redis lock: SET NX PX, a token counter, and scripts that check the owner ID. */
export const exportRedis = (settings: LockSettings): string =>
  fileText([
    ...formatComments('//', notesOf(settings)),
    "import { randomUUID } from 'node:crypto'",
    "import { setTimeout as sleep } from 'node:timers/promises'",
    "import Redis from 'ioredis'",
    '',
    `const TTL = ${settings.ttl}`,
    `const MARGIN = ${settings.margin}`,
    `const ACQUIRE_TIMEOUT = ${settings.acquireTimeout}`,
    ...(settings.heartbeat === 0 ? [] : [`const HEARTBEAT = ${settings.heartbeat}`]),
    '',
    'const redis = new Redis()',
    '// The hash tag puts both keys in the same Redis Cluster slot.',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: the exported file has the template
    'const lockKey = (resource) => `{${resource}}:lock`',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: the exported file has the template
    'const tokenKey = (resource) => `{${resource}}:token`',
    '',
    ...scripts,
    '',
    ...acquiring(settings),
    '',
    ...extending(settings),
    '',
    '// Returns 1 if the lock was released, or 0 if it had expired or has another owner.',
    'export const release = (lock) => redis.eval(RELEASE, 1, lockKey(lock.resource), lock.owner)',
  ])
