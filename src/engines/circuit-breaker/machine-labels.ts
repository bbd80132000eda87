import { formatDuration, formatQuantity } from '../../base/units.ts'
import type { BreakerConfig } from './policy.ts'

function describeWindow(config: BreakerConfig): string {
  if (config.window === 'calls') return `${config.windowCalls}`
  return config.windowTime === 0 ? 'all' : `last ${formatDuration(config.windowTime)}`
}

/** Formats the trip condition as the label of the Closed → Open transition. */
function openLabel(config: BreakerConfig): string {
  const above = config.operator === 'above'
  const count = above ? `over ${config.failuresToOpen}` : `${config.failuresToOpen}`
  switch (config.trip) {
    case 'total':
      return `if ${count} fail<br/>in total`
    case 'consecutive':
      return `if ${count} fail<br/>in a row`
    case 'count':
      return `if ${count} of ${describeWindow(config)}<br/>fail`
    case 'rate': {
      const share = formatQuantity(config.failureRateToOpen, 'share')
      return `if ${above ? 'over ' : ''}${share} of<br/>${describeWindow(config)} fail`
    }
  }
}

/** Returns transition labels that show the current settings. */
export function labelTransitions(config: BreakerConfig): Readonly<Record<string, string>> {
  const grows = config.openWaitGrowth > 1 ? ' or more' : ''
  const byRate = config.halfOpenPolicy === 'rate'
  const probes = config.probesToClose === 1 ? '1 probe<br/>succeeds' : `${config.probesToClose} probes<br/>succeed`
  return {
    opens: openLabel(config),
    opensSlow: `if ${formatQuantity(config.slowRateToOpen, 'share')} of<br/>${describeWindow(config)} are slow`,
    halfOpens: `after<br/>${formatDuration(config.openWait)}${grows}`,
    closes: byRate ? 'if enough<br/>probes succeed' : `if ${probes}`,
    reopens: byRate ? 'if too many<br/>probes fail' : 'if a probe<br/>fails',
  }
}
