import { type DiagramEdge, type DiagramNode, wordsOf } from './diagram.ts'

const ROUTER =
  /\b(?:(?:load)?balancer|[aen]?lb|(?:api)?gateway|gw|ingress|router|(?:ha)?proxy|nginx|envoy|traefik|kong|zuul|caddy)s?\b/
/** These gateways are adapters for another company's API. */
const ADAPTER = /\b(?:payments?|sms|e?mail) gateway/
/** What a gateway uses besides its backends. */
const SUPPORT = /\b(?:db|database|cache|redis|memcached|limiter|registry|discovery|eureka|consul)\b/
const TELEMETRY = /\b(?:logs?|logging|metrics|prometheus|jaeger|zipkin)\b/

/** Returns the calls among which a load balancer or gateway picks one for each request. */
export function findRoutes(nodes: readonly DiagramNode[], calls: readonly DiagramEdge[]): readonly DiagramEdge[] {
  const supporting = new Set(
    nodes
      .filter((node) => node.role === 'database' || SUPPORT.test(wordsOf(node)) || TELEMETRY.test(wordsOf(node)))
      .map(({ id }) => id),
  )
  return nodes
    .filter((node) => ROUTER.test(wordsOf(node)) && !ADAPTER.test(wordsOf(node)))
    .flatMap(({ id }) => {
      const isResponse = (to: string, index: number): boolean =>
        calls.slice(0, index + 1).some((earlier) => earlier.from === to && earlier.to === id)
      const own = calls.filter(({ from, to }, index) => from === id && !isResponse(to, index))
      const backends = own.filter(({ to }) => !supporting.has(to))
      // Prefer solid edges to backends. Fall back to dotted edges, and then to any call, as for a database proxy.
      const entries = [backends.filter(({ isDotted }) => !isDotted), backends, own].find(({ length }) => length > 0)
      return entries && entries.length > 1 ? entries : []
    })
}
