import { formatNumber } from '../../../base/units.ts'
import { findJsonError } from '../../../formats/syntax/json-error.ts'
import type { ReadOptions, SourceFile } from '../reader.ts'
import { unwrapJson } from '../unwrap-json.ts'
import { readJaeger } from './jaeger.ts'
import { findResources, readOtlp } from './otlp.ts'
import { isObject, type Span, TraceError } from './span.ts'
import { readZipkin } from './zipkin.ts'

/** Bounds the memory of an import, which holds every span at once. */
const MAX_SPANS = 250_000
const SPANS_PER_REPORT = 5000
/** Zipkin's search returns a list of lists, and Jaeger's has a list in `data`. */
const MAX_DEPTH = 3

function readDocument(document: unknown, add: (span: Span) => void, depth = 0): void {
  if (Array.isArray(document) && depth < MAX_DEPTH) {
    for (const entry of document) readDocument(entry, add, depth + 1)
    return
  }
  if (!isObject(document)) throw new TraceError('Expected a trace or a span, which is a JSON object.')
  const resources = findResources(document)
  if (resources !== undefined) readOtlp(resources, add)
  else if (Array.isArray(document['traces']))
    throw new TraceError(
      'This is a Tempo search result, which only lists traces. Fetch each one from /api/v2/traces/<traceID>, and import those.',
    )
  else if ('spans' in document) readJaeger(document, add)
  else if ('data' in document && depth < MAX_DEPTH) readDocument(document['data'] ?? [], add, depth + 1)
  else if ('traceId' in document || 'localEndpoint' in document) add(readZipkin(document))
  // The Collector writes every signal of its pipelines to the same file.
  else if (!('resourceMetrics' in document || 'resourceLogs' in document || Object.keys(document).length === 0))
    throw new TraceError('This is not a trace in OTLP JSON, Jaeger JSON or Zipkin v2 JSON.')
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Runs `read`, and starts the message of its error with `place`. */
function locate(place: string, read: () => void): void {
  try {
    read()
  } catch (error) {
    throw error instanceof TraceError && place ? new TraceError(`${place}: ${error.message}`) : error
  }
}

/** Reads one JSON document, or one on each line. */
function readText(text: string, add: (span: Span) => void, onOffset: (offset: number) => void): void {
  const whole = parse(text)
  if (whole !== undefined) {
    readDocument(whole, add)
    return
  }
  let offset = 0
  for (const [index, line] of text.split('\n').entries()) {
    offset += line.length + 1
    if (line.trim() === '') continue
    const document = parse(line)
    if (document === undefined) {
      const { isCutOff, message = `Line ${index + 1} must hold exactly one JSON document.` } = findJsonError(text) ?? {}
      throw new TraceError(isCutOff ? `The file seems to be cut off. ${message} Export or copy it again.` : message)
    }
    onOffset(offset)
    locate(`Line ${index + 1}`, () => readDocument(document, add))
  }
}

/** Reads the spans of all files, in any mix of formats. Throws a TraceError. */
export function readSpans(
  files: readonly SourceFile[],
  onProgress: (ratio: number) => void,
  onSkip?: ReadOptions['onSkip'],
): readonly Span[] {
  const spans: Span[] = []
  const total = files.reduce((sum, { text }) => sum + text.length, 0)
  let finished = 0
  let position = 0
  const add = (span: Span): void => {
    if (spans.push(span) > MAX_SPANS)
      throw new TraceError(
        `The traces have more than the limit of ${formatNumber(MAX_SPANS)} spans. Export a shorter period.`,
      )
    if (spans.length % SPANS_PER_REPORT === 0) onProgress(Math.min(1, position / total))
  }
  for (const { name, text } of files) {
    // A single document is parsed in one step, which is about half of its work.
    position = finished + text.length / 2
    const before = spans.length
    locate(name, () => {
      try {
        readText(unwrapJson(text), add, (offset) => {
          position = finished + offset
        })
      } catch (error) {
        if (!onSkip || !(error instanceof TraceError) || spans.length > MAX_SPANS) throw error
        spans.length = before
        onSkip(name, error.message)
      }
    })
    finished += text.length
    onProgress(finished / total)
  }
  if (spans.length === 0)
    throw new TraceError('The traces contain no spans. Check the period and service of the export.')
  return spans
}
