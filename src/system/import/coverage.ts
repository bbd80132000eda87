import { noticeIf } from '../../formats/config/config.ts'
import { callsOf } from '../format/operations.ts'
import type { SystemSpec } from '../format/types.ts'
import { findReachable } from './topology.ts'

/** Warns if traffic reaches at most half of the services, because such a system looks healthy under most faults. */
export function describeLowCoverage({ queues = [], services, traffic }: SystemSpec): readonly string[] {
  const edges = [
    ...services.flatMap((service) => {
      const published = [service, ...(service.operations ?? [])].flatMap(({ publishes }) => publishes ?? [])
      return [...callsOf(service).map(({ call }) => call.to), ...published].map((to) => ({ from: service.name, to }))
    }),
    ...queues.map(({ consumer, name }) => ({ from: name, to: consumer })),
  ]
  const starts = [...traffic.map(({ to }) => to), ...queues.flatMap(({ name, rate }) => (rate ? name : []))]
  const reachable = findReachable(edges, starts)
  const reached = services.filter(({ name }) => reachable.includes(name)).length
  return noticeIf(
    2 * reached <= services.length,
    `Traffic reaches only ${reached} of ${services.length} services, ` +
      'so a fault in the others has no effect. Add the missing calls.',
  )
}
