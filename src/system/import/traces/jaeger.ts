import { createAttributes, fieldOf, reportsError } from './attributes.ts'
import {
  idOf,
  type JsonObject,
  kindOf,
  objectOf,
  objectsOf,
  requireId,
  type Span,
  textOf,
  timeOf,
  UNKNOWN_SERVICE,
} from './span.ts'

const MICROS_PER_MILLI = 1000

/** Reads one trace as Jaeger's UI downloads it. */
export function readJaeger(document: JsonObject, add: (span: Span) => void): void {
  const processes = objectOf(document['processes'])
  for (const span of objectsOf(document['spans'], 'spans')) {
    const attributes = createAttributes()
    for (const tag of objectsOf(span['tags'], 'tags')) {
      const field = fieldOf(tag['key'])
      if (field) attributes[field] = textOf(tag['value'])
    }
    const trace = requireId(span['traceID'] ?? document['traceID'], 'traceID')
    const references = objectsOf(span['references'], 'references').map((reference) => ({
      trace: idOf(reference['traceID'] ?? trace),
      id: idOf(reference['spanID']),
      isChild: reference['refType'] === 'CHILD_OF',
    }))
    // Like Jaeger, fall back on a FOLLOWS_FROM reference within the trace.
    const local = references.filter((reference) => reference.trace === trace)
    const parent = local.find(({ isChild }) => isChild) ?? local[0]
    const process = objectOf(span['process'] ?? processes[textOf(span['processID'])])
    const duration = timeOf(span['duration'], MICROS_PER_MILLI, 'duration')
    add({
      trace,
      id: requireId(span['spanID'], 'spanID'),
      parent: parent?.id ?? idOf(span['parentSpanID']),
      service: textOf(process['serviceName']) || UNKNOWN_SERVICE,
      namespace: textOf(objectsOf(process['tags'], 'tags').find(({ key }) => key === 'service.namespace')?.['value']),
      isFollower: parent?.isChild === false,
      name: textOf(span['operationName']),
      kind: kindOf(attributes['kind']),
      start: timeOf(span['startTime'], MICROS_PER_MILLI, 'startTime'),
      duration: duration >= 0 ? duration : Number.NaN,
      isError: reportsError(attributes),
      attributes,
      links: references.filter((reference) => reference !== parent),
    })
  }
}
