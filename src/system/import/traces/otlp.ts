import { createAttributes, fieldOf, reportsError } from './attributes.ts'
import {
  idOf,
  type JsonObject,
  kindOf,
  NO_LINKS,
  objectOf,
  objectsOf,
  requireId,
  type Span,
  type SpanKind,
  textOf,
  timeOf,
  UNKNOWN_SERVICE,
} from './span.ts'

const NANOS_PER_MILLI = 1_000_000
/** By the values of the SpanKind enum. */
const KINDS: readonly SpanKind[] = ['internal', 'internal', 'server', 'client', 'producer', 'consumer']
const STATUS_ERROR = 2

/** Returns the resources of an export request, of Tempo's `batches` or `trace`, or of Jaeger's API v3 `result`. */
export function findResources(document: JsonObject): unknown {
  const body = objectOf(document['trace'] ?? document['result'] ?? document)
  return body['resourceSpans'] ?? body['resource_spans'] ?? body['batches']
}

function readValue(attribute: JsonObject | undefined): string {
  const value = objectOf(attribute?.['value'])
  return textOf(value['stringValue'] ?? value['intValue'] ?? Object.values(value)[0])
}

// Protobuf's JSON mapping also allows the original field names and the names of enum values, which Tempo writes.
function readSpan(span: JsonObject, service: string, namespace: string): Span {
  const attributes = createAttributes()
  for (const attribute of objectsOf(span['attributes'], 'attributes')) {
    const field = fieldOf(attribute['key'])
    if (field) attributes[field] = readValue(attribute)
  }
  const state = textOf(span['traceState'] ?? span['trace_state'])
  if (state) attributes['traceState'] = state
  const start = timeOf(span['startTimeUnixNano'] ?? span['start_time_unix_nano'], NANOS_PER_MILLI, 'startTimeUnixNano')
  const end = timeOf(span['endTimeUnixNano'] ?? span['end_time_unix_nano'], NANOS_PER_MILLI, 'endTimeUnixNano')
  const { code } = objectOf(span['status'])
  const links = objectsOf(span['links'], 'links')
  return {
    trace: requireId(span['traceId'] ?? span['trace_id'], 'traceId'),
    id: requireId(span['spanId'] ?? span['span_id'], 'spanId'),
    parent: idOf(span['parentSpanId'] ?? span['parent_span_id']),
    service,
    namespace,
    name: textOf(span['name']),
    kind: KINDS[Number(span['kind'])] ?? kindOf(span['kind']),
    start,
    // Protobuf writes an unset time as 0.
    duration: end >= start && !(start === 0 && end > 1e12) ? end - start : Number.NaN,
    isError: code === STATUS_ERROR || code === 'STATUS_CODE_ERROR' || reportsError(attributes),
    attributes,
    links:
      links.length === 0
        ? NO_LINKS
        : links.map((link) => ({
            trace: idOf(link['traceId'] ?? link['trace_id']),
            id: idOf(link['spanId'] ?? link['span_id']),
          })),
  }
}

/** Reads the result of `findResources`. */
export function readOtlp(resources: unknown, add: (span: Span) => void): void {
  for (const resource of objectsOf(resources, 'resourceSpans')) {
    const attributes = objectsOf(objectOf(resource['resource'])['attributes'], 'attributes')
    const service = readValue(attributes.find(({ key }) => key === 'service.name')) || UNKNOWN_SERVICE
    const namespace = readValue(attributes.find(({ key }) => key === 'service.namespace'))
    const scopes =
      resource['scopeSpans'] ??
      resource['scope_spans'] ??
      resource['instrumentationLibrarySpans'] ??
      resource['instrumentation_library_spans']
    for (const scope of objectsOf(scopes, 'scopeSpans'))
      for (const span of objectsOf(scope['spans'], 'spans')) add(readSpan(span, service, namespace))
  }
}
