import { describeJsonError } from './json-error.ts'
import { lineAt } from './line-number.ts'
import { cleanPastedText } from './pasted.ts'
import { HELM_TEMPLATE, readYaml } from './yaml.ts'

const RESILIENCE4J = '(?:CircuitBreaker|RateLimiter|Retry|TimeLimiter|Bulkhead)'

const anyOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'), 'm')

/** Matches `hystrix.command.default.…`, an annotation, a key without its prefix (`circuitBreaker.…`) or a setter. */
export const HYSTRIX = anyOf(
  /^[ \t]*hystrix(?:\.command\.|:)|@Hystrix(?:Command|Property)\b/,
  /\bcircuitBreaker\.(?:requestVolumeThreshold|sleepWindowInMilliseconds)\b/,
  /\bHystrixCommandProperties\b|\bwithCircuitBreaker(?:RequestVolumeThreshold|SleepWindowInMilliseconds)\(/,
)
/** Matches the first lines of a section, a server's check (`check inter 2000 fall 2`) or a typical directive. */
export const HAPROXY = anyOf(
  /^[ \t]*(?:backend|frontend|listen) [\w.-]+[ \t]*\r?\n[ \t]+(?:bind|mode|balance|server|option|timeout) /,
  /\b(?:check|default-server)[ \t]+(?:inter|fall|rise)[ \t]+\d/,
  /^[ \t]*(?:option (?:httpchk|redispatch)\b|http-check (?:expect|send) |timeout (?:check|connect|server) +\d)/,
  /^[ \t]*server +[\w.-]+ +[\w.-]+:\d+ [^;\n]{0,200}\bcheck\b[^;\n]{0,200}$/,
)

/** Formats that users are likely to try but that no importer reads, each with what to import instead. */
const unsupported: readonly (readonly [pattern: RegExp, message: string])[] = [
  [/^PK.{4}[\s\S]{0,2000}\.xml/s, 'Spreadsheet workbooks are not supported. Save the sheet as CSV.'],
  [/\0/, 'Binary and compressed files are not supported. Extract the file, or export it as text.'],
  [
    /<testResults\b/,
    'JMeter results in XML are not supported. Save them as CSV with jmeter.save.saveservice.output_format=csv.',
  ],
  [/<jmeterTestPlan\b/, 'JMeter test plans are not supported. Run the plan and import its results as CSV.'],
  [/^\s*<(?:!doctype html|html)\b/i, 'This is a web page. Download the raw file and import that.'],
  [
    /^\s*<[?!a-z]/i,
    'XML is not supported. Import configuration as YAML, JSON or properties, and recorded load as CSV.',
  ],
  [
    new RegExp(`\\b${RESILIENCE4J}Config\\s*\\.\\s*(?:custom|ofDefaults|from|<)|@${RESILIENCE4J}\\(`),
    'This resilience4j code has nothing that can be imported here. Import the settings as Spring Boot YAML or ' +
      'properties.',
  ],
  [
    /\.(?:Advanced)?CircuitBreaker(?:Async\(|\(\s*[\w.]+\s*[,:])/,
    'Polly v7 policies are read only by the lab “Circuit breaker”, and need numbers as their arguments.',
  ],
  [
    /\.(?:WaitAndRetry(?:Forever)?(?:Async)?|Retry(?:Forever)?Async)\(|\bPolicy\.Timeout|\b(?:Http)?RetryStrategyOptions\b/,
    'Polly’s retries and timeouts are not read, only its circuit breakers. Enter them as settings of the lab ' +
      '“Cascading timeouts”.',
  ],
  [
    HYSTRIX,
    'Hystrix settings are not supported. Import the equivalent resilience4j settings as Spring Boot YAML or properties.',
  ],
  [
    /\bKafkaConsumer[(<]|^[ \t]*(?:[\w.]+\.)?max[._-]poll[._-](?:records|interval[._-]ms)[ \t]*=/m,
    'Kafka consumer settings are not supported. Model the consumers as a message queue in the system builder.',
  ],
  [
    /^[ \t-]*"?kind"?: *"?Lease"?,?[ \t]*$/m,
    'A Lease object lacks the renew deadline and the retry period. Paste the controller’s leader election flags ' +
      'instead: --leader-elect-lease-duration, --leader-elect-renew-deadline and --leader-elect-retry-period.',
  ],
  [HAPROXY, 'HAProxy configuration is not supported. Import the equivalent NGINX or Envoy configuration.'],
  [
    /\bfrom ['"]k6(?:\/http)?['"]|^from locust import/m,
    'Load test scripts are not supported. Run the test and import its results as CSV.',
  ],
  [
    /^(?:stateDiagram(?:-v2)?|(?:flowchart|graph) (?:T[BD]|LR))\s*$/m,
    'This is a Mermaid diagram. Paste it into the “Your design” tab, or pass it to --design.',
  ],
]

/** A YAML key or list item with a key, as opposed to a label in source code or a line of a log. */
const YAML_START = /^[ \t]*(?:- +)?["']?[\w./-]+["']?:(?:\s|$)/

/**
 * Explains why no importer recognised a text: it is in a known but unsupported format, or it is YAML or JSON with a
 * syntax error. Returns undefined if neither applies.
 */
export async function diagnoseText(input: string): Promise<string | undefined> {
  const text = cleanPastedText(input)
  if (text.trim() === '') return 'There is nothing to read: the text is empty.'
  const [, message] = unsupported.find(([pattern]) => pattern.test(text)) ?? []
  if (message) return message
  const template = HELM_TEMPLATE.exec(text)
  if (template)
    return `This is a Helm template (line ${lineAt(text, template.index)}). Import the output of \`helm template\` instead.`
  if (/^\s*(?:\[\s*)?(?:\{\s*(?:["'/]|$)|\[\s*\d)/.test(text)) return describeJsonError(text)
  if (!YAML_START.test(text.split('\n').find((line) => /^(?!#|---)./.test(line.trim())) ?? '')) return undefined
  const read = await readYaml(text)
  return 'failed' in read ? read.failed : read.errors[0]?.failed
}
