import type { Params, ParamValues } from '../../contract/param.ts'
import type { Exporter } from '../../contract/tools.ts'

/**
 * Patterns for the example values that exporters write where only the user knows the real one. A capture group, if
 * there is one, is the value to quote in the warning.
 */
const EXAMPLE_VALUES: readonly (readonly [what: string, pattern: RegExp])[] = [
  ['the target', /\b(?:scaleTargetRef|targetRef):[\s\S]{0,80}?\bname: ([\w.-]+)/g],
  ['the image', /\bimage: (\S+)/g],
  ['the path', /(\/health\/\w+)/g],
  ['the port', /\bport: (\d+)/g],
  ['the addresses', /\b(?:10\.0\.\d+|192\.0\.2)\.\d+/g],
  ['the example hosts', /example\.com\b/g],
  ['the key', /(\$http_x_user|\bx-user)\b/g],
  ['the metric', /\b(http_requests_per_second)\b/g],
  ['the device', /\bdev (eth0)\b/g],
]
const MARKER = 'placeholdername'

const withoutComments = (text: string): string => text.replace(/(?:^|\s)(?:#|\/\/) .*/gm, '')

/** Finds the example name that an exporter writes when the user has not imported a resource with its own name. */
function findExampleName(exporter: Exporter<Params>, values: ParamValues): string | undefined {
  const at = withoutComments(exporter.text(values, MARKER)).indexOf(MARKER)
  return at < 0 ? undefined : /^[\w-]+/.exec(withoutComments(exporter.text(values)).slice(at))?.[0]
}

/** Lists the example values in a generated file that the user must replace: "the name orders", "the port 8080". */
export function listPlaceholders(
  exporter: Exporter<Params>,
  values: ParamValues,
  name: string | undefined,
): readonly string[] {
  const text = withoutComments(exporter.text(values, name))
  // A system's exported files use the real names of its services, so they have no example name.
  const exampleName = name === undefined && exporter.scope === undefined ? findExampleName(exporter, values) : undefined
  const others = EXAMPLE_VALUES.flatMap(([what, pattern]) => {
    const found = [...new Set([...text.matchAll(pattern)].map(([, value]) => value))]
    return found.length > 0 ? `${what} ${found.join(', ')}`.trimEnd() : []
  })
  return exampleName ? [`the name ${exampleName}`, ...others] : others
}
