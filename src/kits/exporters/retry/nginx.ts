import { applicable, fileText, formatComments } from '../../../formats/export.ts'
import { nginxBalancers } from '../balancer.ts'
import { formatNginxLocation } from '../match.ts'
import { type RetryPolicy, retriedStatuses } from './policy.ts'

/** NGINX cannot disable a timeout. This is about the longest that it accepts on every platform. */
const MAX_TIMEOUT = '24d'

const exampleAddress = (host: number): string => `10.0.${Math.floor(host / 250)}.${(host % 250) + 1}:8080`

/** NGINX attempts each line at most once. All hosts are repeated equally often, so that they keep equal weights. */
function serverLines({ retries, hosts = retries + 1 }: RetryPolicy): readonly string[] {
  const length = hosts * Math.ceil((retries + 1) / hosts)
  return Array.from({ length }, (_, line) => `  server ${exampleAddress(line % hosts)} max_fails=0;`)
}

/** Exports an NGINX upstream and the location that proxies to it. */
export function exportNginxRetry(policy: RetryPolicy, name = 'next'): string {
  const { balancer, except = [], match, retries, retriesRateLimited, retryOn, summary, timeout, totalTimeout } = policy
  const conditions = applicable(
    retryOn.connect && 'error',
    retryOn.timeouts && 'timeout',
    ...retriedStatuses(retryOn).map((code) => `http_${code}`),
    retriesRateLimited && 'http_429',
  )
  const servers = serverLines(policy)
  const method = balancer && nginxBalancers[balancer]
  const location = match?.endpoint ? formatNginxLocation(match.endpoint) : '/'
  const exempt = new Set(except.flatMap(({ endpoint }) => (endpoint ? formatNginxLocation(endpoint) : [])))
  // Operations that differ only in their method share a location.
  exempt.delete(location)
  const withDefaults = (other: string): string =>
    `  location ${other} { proxy_pass http://${name}; } # keeps the defaults`
  const limit = timeout < Infinity ? `${timeout}ms` : MAX_TIMEOUT
  return fileText([
    ...formatComments('#', [
      ...summary,
      'Place this in the http block. proxy_read_timeout applies between two reads, not to the whole response.',
      timeout < Infinity ? undefined : `NGINX cannot disable a timeout, so this file sets ${MAX_TIMEOUT}.`,
      'Replace the addresses. Each attempt needs its own server line, so repeat them if you have fewer servers.',
      'POST is not retried. Keep max_fails=0: by default, one failure makes a server unavailable for 10 s.',
    ]),
    `upstream ${name} {`,
    ...(method ? [`  zone ${name}_upstream ${64 + 2 * servers.length}k; # shared by the workers`, `  ${method};`] : []),
    ...servers,
    '}',
    'server {',
    // NGINX takes the first regular expression that matches.
    ...[...exempt].map(withDefaults),
    `  location ${location} {`,
    `    proxy_pass http://${name};`,
    ...['connect', 'send', 'read'].map((phase) => `    proxy_${phase}_timeout ${limit};`),
    `    proxy_next_upstream ${retries > 0 && conditions.length > 0 ? conditions.join(' ') : 'off'};`,
    `    proxy_next_upstream_tries ${retries + 1};`,
    totalTimeout < Infinity ? `    proxy_next_upstream_timeout ${totalTimeout}ms;` : undefined,
    '  }',
    match?.endpoint && withDefaults('/'),
    '}',
  ])
}
