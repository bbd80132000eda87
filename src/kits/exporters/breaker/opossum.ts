import { fileText, formatComments } from '../../../formats/export.ts'
import {
  type BreakerExportSettings,
  createExportSource,
  singleProbeNotes,
  toPercent,
  toTimeWindowRule,
} from './translation.ts'

/** Exports Node.js code for opossum 8 or later. */
export function exportOpossum(params: BreakerExportSettings, name?: string): string {
  const source = createExportSource(params)
  const { config } = source
  const rule = toTimeWindowRule(source)
  const notes = [...rule.notes, ...singleProbeNotes(source, 'opossum')]
  // Translated failure counts are always inclusive.
  const operator = config.trip === 'rate' ? config.operator : 'atLeast'
  if (operator === 'atLeast') {
    notes.push('opossum opens only above the threshold, so the percentage is lowered slightly.')
  }
  if (config.recovery !== 'timer') notes.push('opossum enters half-open on a timer, even without calls.')
  return fileText([
    ...formatComments('//', notes),
    "import CircuitBreaker from 'opossum'",
    '',
    'export const breaker = new CircuitBreaker(callBackend, {',
    name && `  name: '${name}',`,
    `  timeout: ${params.callTimeout},`,
    `  errorThresholdPercentage: ${threshold(toPercent(rule.share), operator)},`,
    `  volumeThreshold: ${rule.needed},`,
    `  rollingCountTimeout: ${rule.time},`,
    `  rollingCountBuckets: ${config.windowBuckets},`,
    `  resetTimeout: ${config.openWait},`,
    ...filter(params),
    '})',
    ...(params.fallback ? ['', 'breaker.fallback(() => standIn())'] : []),
  ])
}

const threshold = (share: number, operator: 'atLeast' | 'above'): number =>
  operator === 'above' ? share : Number((share - 0.001).toFixed(6))

function filter(params: BreakerExportSettings): readonly string[] {
  const ignored = [
    params.countsConnectionErrors ? undefined : "error.code === 'ECONNREFUSED'",
    params.countsTimeouts ? undefined : "error.code === 'ETIMEDOUT'",
    params.countsServerErrors ? undefined : 'error.statusCode >= 500',
    params.countsClientErrors ? undefined : '(error.statusCode >= 400 && error.statusCode < 500)',
  ].filter((line) => line !== undefined)
  return ignored.length === 0 ? [] : [`  errorFilter: (error) => ${ignored.join(' || ')}, // counted as successes`]
}
