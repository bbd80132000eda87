import { fileText, formatComments, formatPreciseSeconds } from '../../../formats/export.ts'
import {
  addressLimitOf,
  allLimitsOf,
  burstSize,
  divisionNote,
  hasBucket,
  hasWindow,
  type LimiterSettings,
  maxQueuedRequests,
  replicasNote,
  roundSignificant,
} from './settings.ts'

/** Exports NGINX `limit_req`, a leaky bucket with optional queueing. */
export function exportNginx(settings: LimiterSettings, zoneName = 'user'): string {
  const zones = withUniqueNames(
    allLimitsOf(settings).flatMap((limit, index) =>
      zonesOf(limit, index === 0 ? zoneName : keys[limit.countBy ?? 'user'].zone),
    ),
  )
  return fileText([
    `# In the http block. ${keys[settings.countBy ?? 'user'].note}`,
    ...formatComments('#', notesOf(settings, zones)),
    ...zones.map(({ key, name, rate }) => `limit_req_zone ${key} zone=${name}:10m rate=${formatRate(rate)};`),
    'limit_req_status 429; # the default is 503',
    '',
    '# In a server or location block. Every limit must pass.',
    ...zones.map(({ name, burst, delay }) => {
      const held = delay === undefined ? ' nodelay' : delay > 0 ? ` delay=${delay}` : ''
      const extra = burst > 0 ? ` burst=${burst}${held}` : ''
      return `limit_req zone=${name}${extra};`
    }),
  ])
}

interface Zone {
  readonly key: string
  readonly name: string
  /** Requests per second. */
  readonly rate: number
  /** Excess requests accepted above the rate. Further requests are rejected. */
  readonly burst: number
  /** Excess requests above this number are delayed. Undefined means `nodelay`. */
  readonly delay: number | undefined
}

const keys = {
  user: {
    zone: 'user',
    variable: '$http_x_user',
    note: 'The key is the X-User header; a request without it is not limited.',
  },
  address: {
    zone: 'address',
    variable: '$binary_remote_addr',
    note: 'Behind a load balancer, restore client IPs with set_real_ip_from.',
  },
  everyone: { zone: 'all', variable: '$server_name', note: 'Set server_name, because an empty key is not limited.' },
}

function zonesOf(settings: LimiterSettings, zoneName: string): readonly Zone[] {
  const { ratePerSecond: rate, limit, window, globalPerSecond } = settings
  const waiting = maxQueuedRequests(settings)
  const atOnce = burstSize(settings) - 1
  const delay = settings.algorithm === 'leakyQueue' ? 0 : waiting > 0 ? atOnce : undefined
  const key = keys[settings.countBy ?? 'user'].variable
  const zones: Zone[] = []
  if (hasBucket(settings)) zones.push({ key, name: zoneName, rate, burst: atOnce + waiting, delay })
  if (hasWindow(settings)) {
    const name = zones.length > 0 ? 'sustained' : zoneName
    zones.push({ key, name, rate: (limit * 1000) / window, burst: limit - 1, delay: undefined })
  }
  const address = addressLimitOf(settings)
  if (address) {
    const perSecond = (address.limit * 1000) / address.window
    zones.push({
      key: '$binary_remote_addr',
      name: 'address',
      rate: perSecond,
      burst: address.limit - 1,
      delay: undefined,
    })
  }
  if (globalPerSecond !== undefined) {
    const burst = globalPerSecond - 1
    zones.push({ key: '$server_name', name: 'all', rate: globalPerSecond, burst, delay: undefined })
  }
  return zones.map((zone) => ({ ...zone, burst: Math.max(0, Math.floor(zone.burst)) }))
}

function withUniqueNames(zones: readonly Zone[]): readonly Zone[] {
  const used = new Set<string>()
  return zones.map((zone) => {
    let name = zone.name
    for (let suffix = 2; used.has(name); suffix += 1) name = `${zone.name}_${suffix}`
    used.add(name)
    return { ...zone, name }
  })
}

/** NGINX accepts only integer rates per second or per minute. */
function formatRate(rate: number): string {
  if (Number.isInteger(rate) && rate > 0) return `${rate}r/s`
  return `${Math.max(1, Math.round(rate * 60))}r/m`
}

const rounded = (rate: number): boolean => !Number.isInteger(rate) && !Number.isInteger(roundSignificant(rate * 60))

/** NGINX stores rates in thousandths of a request per second. */
const truncated = (rate: number): boolean => !rounded(rate) && !Number.isInteger(roundSignificant(rate * 1000))

function notesOf(settings: LimiterSettings, zones: readonly Zone[]): readonly (string | undefined)[] {
  return [
    maxQueuedRequests(settings) > 0
      ? '1 + delay requests pass immediately; the rest of the burst waits up to ' +
        `${formatPreciseSeconds(settings.longestWait ?? 0)}.`
      : 'burst counts only excess requests, so 1 + burst are accepted at once.',
    replicasNote(settings),
    divisionNote(settings),
    settings.globalPerSecond === undefined ? undefined : keys.everyone.note,
    ...new Set(
      settings.others
        ?.filter(({ countBy }) => countBy !== settings.countBy)
        .map(({ countBy = 'user' }) => keys[countBy].note),
    ),
    zones.some(({ rate }) => rounded(rate)) ? 'The rate was rounded to whole requests per minute.' : undefined,
    zones.some(({ rate }) => truncated(rate))
      ? 'NGINX stores rates in thousandths of a request per second, so this rate is rounded down.'
      : undefined,
    'NGINX sends no Retry-After. Use limit_req_dry_run on; to count requests without rejecting them.',
  ]
}
