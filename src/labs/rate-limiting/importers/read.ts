import type { ImportInput, ImportResult } from '../../../contract/tools.ts'
import { noticeIf, readFirst } from '../../../formats/config/config.ts'
import type { RateLimit } from '../../../formats/config/limits/limit.ts'
import { readRateLimits } from '../../../formats/config/limits/read.ts'
import type { RateLimitSet } from '../../../formats/config/limits/sets.ts'
import { type MappedEntry, toImportResult } from '../../../formats/config/settings.ts'
import { type Notice, unreadableValue } from '../../../formats/syntax/notice.ts'
import { deriveOrigins } from '../../../formats/syntax/origins.ts'
import { selectableLimiters } from '../model/lanes.ts'
import { params } from '../params/index.ts'
import { visibilityParamName } from '../params/limits.ts'
import { mapLimitSet } from './limit-set.ts'

type Result = MappedEntry<typeof params>

const MINUTE = 60_000

/** The values of a single `RateLimit` that each parameter is derived from. */
const SOURCES = {
  focus: 'kind',
  refill: 'limit window',
  capacity: 'burst',
  longestWait: 'maxWait',
  waitingCalls: 'maxWait',
  limit: 'limit',
  window: 'window',
  windowWait: 'maxWait',
  countBy: 'by',
}

/** A bucket of capacity 1 with waiting is imported as a leaky queue. */
function ofBucket({ name, limit, window, burst, maxWait = 0, maxWaiting = 0, by, notices }: RateLimit): Result {
  const refill = (limit * 1000) / window
  const slots = Math.round((maxWait * limit) / window)
  const settings: Result['settings'] =
    burst === 1 && slots > 0
      ? { focus: 'leakyQueue', refill, capacity: slots }
      : {
          focus: 'tokenBucket',
          refill,
          capacity: burst,
          longestWait: maxWaiting > 0 ? 0 : maxWait,
          waitingCalls: maxWaiting,
        }
  // A bucket has no window of its own. Keep the file's period, such as a minute, so that its rates are shown in that
  // unit.
  return { name, settings: { ...settings, countBy: by, ...(window >= MINUTE && { window }) }, notices }
}

function ofWindow({ name, kind, limit, window, maxWait, by, notices }: RateLimit): Result {
  const focus = kind === 'fixedWindow' ? kind : 'slidingCounter'
  const waiting = focus === 'fixedWindow' && { windowWait: maxWait ?? 0 }
  return { name, settings: { focus, limit, window, countBy: by, ...waiting }, notices }
}

/**
 * If a file that was not imported could add a stricter limit, marks the rate `setting` as unread, which withholds the
 * results that depend on it.
 */
function reportMissingFile(limits: readonly RateLimit[], setting: string): readonly Notice[] {
  const file = limits.find(({ missingFile }) => missingFile)?.missingFile
  if (!file) return []
  const problem = `${file.slice(0, 80)} could add another limit`
  return [unreadableValue({ problem, settings: [setting] }, `${problem}. If it does not, keep the imported rate.`)]
}

function mapEntry(entry: RateLimit | RateLimitSet): Result {
  const result = 'limits' in entry ? mapLimitSet(entry) : entry.kind === 'bucket' ? ofBucket(entry) : ofWindow(entry)
  // Show only the imported limiter. Other rows would use unrelated settings and appear in the caption.
  const rows = Object.fromEntries(
    selectableLimiters.map((lane) => [visibilityParamName(lane), lane === result.settings.focus]),
  )
  const limits = 'limits' in entry ? entry.limits : [entry]
  const replicas = limits.every(({ shared }) => shared)
    ? 'The count is shared by all replicas, so it is modelled as one limiter.'
    : 'Each replica counts independently, so n replicas allow n times the limit.'
  const missing = reportMissingFile(limits, 'limits' in entry ? 'limit1Calls' : 'refill')
  const settings = {
    ...result.settings,
    ...rows,
    concurrencyLimit: limits[0]?.concurrency,
    mappedKey: limits.some(({ isKeyMapped }) => isKeyMapped) || undefined,
    realIp: limits.some(({ hasRealIp }) => hasRealIp) || undefined,
    dryRun: limits[0]?.isDryRun,
  }
  const omitted = noticeIf(
    settings.concurrencyLimit,
    'The concurrency limit (limit_conn, limit-connections or a bulkhead) is not simulated. It affects only the ' +
      'breaking points.',
  )
  const origins = {
    ...(result.origins ?? deriveOrigins(limits[0]?.origins, SOURCES)),
    ...deriveOrigins(limits[0]?.origins, { concurrencyLimit: 'concurrency', mappedKey: 'by', dryRun: 'isDryRun' }),
    ...deriveOrigins(limits.find(({ hasRealIp }) => hasRealIp)?.origins, { realIp: 'hasRealIp' }),
  }
  return { ...result, settings, origins, notices: [...result.notices, ...missing, ...omitted, replicas] }
}

/**
 * Imports the limits of one scope, or a single named limit. Reports invalid input in the result instead of throwing.
 */
export async function read(input: ImportInput, wanted?: string): Promise<ImportResult<typeof params>> {
  const found = await readFirst<RateLimit | RateLimitSet>(
    input,
    readRateLimits,
    'No NGINX, Kong, Envoy, resilience4j, bucket4j, x/time/rate or rate-limiter-flexible rate limit was found.',
    wanted,
  )
  if ('failed' in found) return found
  const { settings, origins, notices } = mapEntry(found)
  const result = toImportResult(params, settings, notices)
  return 'failed' in result ? result : { ...result, origins, ...found.choice }
}
