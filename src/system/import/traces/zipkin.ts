import { createAttributes, fieldOf, reportsError } from './attributes.ts'
import {
  idOf,
  type JsonObject,
  kindOf,
  NO_LINKS,
  objectOf,
  requireId,
  type Span,
  TraceError,
  textOf,
  timeOf,
  UNKNOWN_SERVICE,
} from './span.ts'

const MICROS_PER_MILLI = 1000

/** Reads one span of Zipkin's API v2. */
export function readZipkin(span: JsonObject): Span {
  if ('binaryAnnotations' in span)
    throw new TraceError('These are Zipkin v1 spans. Export them from /api/v2/traces instead.')
  const attributes = createAttributes()
  for (const [key, value] of Object.entries(objectOf(span['tags']))) {
    const field = fieldOf(key)
    if (field) attributes[field] = textOf(value)
  }
  const remote = objectOf(span['remoteEndpoint'])
  attributes['peer'] ||= textOf(remote['serviceName'])
  attributes['port'] ||= textOf(remote['port'])
  attributes['ip'] ||= textOf(remote['ipv4'] ?? remote['ipv6'])
  const duration = timeOf(span['duration'], MICROS_PER_MILLI, 'duration')
  return {
    trace: requireId(span['traceId'], 'traceId'),
    id: requireId(span['id'], 'id'),
    parent: idOf(span['parentId']),
    service: textOf(objectOf(span['localEndpoint'])['serviceName']) || UNKNOWN_SERVICE,
    namespace: attributes['namespace'],
    name: textOf(span['name']),
    kind: kindOf(span['kind']),
    start: timeOf(span['timestamp'], MICROS_PER_MILLI, 'timestamp'),
    // Zipkin rounds a duration up to one microsecond, so 0 means unknown.
    duration: duration > 0 ? duration : Number.NaN,
    isError: reportsError(attributes),
    attributes,
    links: NO_LINKS,
  }
}
