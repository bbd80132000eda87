import {
  capitalize,
  formatApart,
  formatCount,
  formatDuration,
  formatEventTime,
  formatNumber,
  formatQuantity,
  formatRoundedDuration,
  formatSetting,
  type Unit,
} from '../../base/units.ts'
import type { PartText } from '../../machine/part.ts'
import { UNFINISHED } from '../chart.ts'
import type { AnyLab } from '../lab.ts'
import type { Param, Params, ParamValue, ParamValues, Scoped, Setting } from '../param.ts'
import type { PlannedAct } from '../preset.ts'
import { parseTrace } from '../trace.ts'

/** Formats a parameter value for display. */
export function formatParamValue(param: Setting, value: ParamValue): string {
  if (param.kind === 'design') return value === '' ? 'the reference' : 'yours'
  if (param.kind === 'number') return param.valueNames?.[Number(value)] ?? formatSetting(Number(value), param.unit)
  if (param.kind === 'choice') return param.options[String(value)]?.label ?? String(value)
  if (param.kind === 'spec') return `${formatCount(String(value).trimEnd().split('\n').length, 'lines')} of YAML`
  if (param.kind === 'trace') return describeTrace(String(value))
  return value ? 'on' : 'off'
}

/** Summarises a load trace by its length, duration and peak rate. */
function describeTrace(text: string): string {
  const trace = parseTrace(text)
  if (!trace || trace.times.length === 0) return 'none'
  const largest = trace.rates.reduce((max, rate) => (rate > max ? rate : max), 0)
  const points = formatCount(trace.times.length, 'points')
  return `${points} over ${formatDuration(trace.times.at(-1) ?? 0)}, up to ${formatQuantity(largest, '/s')}`
}

/** Splits a value declaration such as "waited:ms" into its name and unit. */
export function parseValueDeclaration(declared: string): { readonly name: string; readonly unit: Unit } {
  const [name = declared, unit = ''] = declared.split(':')
  return { name, unit: unit as Unit }
}

/** Returns the values recorded with one occurrence of a part, by name. */
export function valuesByName(part: PartText, numbers: ArrayLike<number>, at: number): Readonly<Record<string, number>> {
  return Object.fromEntries(
    (part.numbers ?? []).map((declared, i) => [parseValueDeclaration(declared).name, numbers[at + i] ?? NaN]),
  )
}

/** Matches `{name}` in a template. The keys of a derived lab contain dots and names in any script. */
export const PLACEHOLDER = /\{([\p{L}\p{M}\p{N}_.-]+)\}/gu

const COUNTED_NOUNS =
  'action|agent|alarm|attempt|call|client|error|failure|instance|item|job|message|node|packet|pod|positive|' +
  'probe|replica|request|restart|round|thread|ticket|time|token|trip|user|vote|worker'
/** Words that may stand between a count and its noun: "3 false trips". */
const MODIFIERS = '[a-z]+ed|false|healthy|lost|more|scaling|stale|successful'
/** Matches a placeholder with the plural noun that it counts, unless a plural verb follows in the same clause. */
const COUNTED = new RegExp(
  String.raw`\{([^{}]+)\} (?:\*\*)?(?:(?:${MODIFIERS}) )?(?:${COUNTED_NOUNS})s\b(?![^.,]* (?:are|were)\b)`,
  'g',
)

/**
 * Replaces `{name}` placeholders, and makes "{count} calls" singular for a count of 1. Unknown names are left unchanged
 * so that tests can detect them.
 */
export const fillTemplate = (template: string, known: Readonly<Record<string, string>>): string =>
  template
    .replace(COUNTED, (whole, name: string) => (known[name] === '1' ? whole.slice(0, -1) : whole))
    .replace(PLACEHOLDER, (whole, name: string) => known[name] ?? whole)

/** Formats a value for a template. Counts omit their unit, because the template supplies the noun. */
export const formatTemplateValue = (value: number, unit: Unit): string =>
  ['ms', 'share', '/s', 'node'].includes(unit) ? formatQuantity(value, unit) : formatNumber(value)

const bare = (param: Param, value: ParamValue): string =>
  param.kind === 'number' ? formatTemplateValue(Number(value), param.unit) : formatParamValue(param, value)

/** Formats probe values by name, for templates. */
export const formatProbes = (
  probes: Readonly<Record<string, { readonly unit: Unit }>>,
  readings: Readonly<Record<string, number>>,
): Record<string, string> =>
  Object.fromEntries(
    Object.entries(probes).map(([name, { unit }]) => {
      const value = readings[name] ?? NaN
      if (unit === 'ms' && value === UNFINISHED) return [name, 'unfinished']
      return [name, unit === 'ms' && value >= 1000 ? formatRoundedDuration(value) : formatTemplateValue(value, unit)]
    }),
  )

/**
 * Returns the declarations that some templates name. A system has thousands, which are too many to format for a frame.
 */
export function mentionedIn<T>(templates: string, declared: Readonly<Record<string, T>>): Readonly<Record<string, T>> {
  const names = [...templates.matchAll(PLACEHOLDER)].map(([, name = '']) => name)
  return Object.fromEntries(
    names.filter((name) => Object.hasOwn(declared, name)).map((name) => [name, declared[name]!]),
  )
}

/** Formats parameter values by name, for templates. */
export const formatParams = (params: Params, values: ParamValues): Record<string, string> =>
  Object.fromEntries(Object.entries(params).map(([name, param]) => [name, bare(param, values[name] ?? param.default)]))

/** Formats the values recorded with one occurrence of a part, each in its declared unit. */
export function formatPartValues(part: PartText, numbers: ArrayLike<number>, at: number): Record<string, string> {
  const entries = (part.numbers ?? []).map((declared, i) => {
    const { name, unit } = parseValueDeclaration(declared)
    const value = numbers[at + i] ?? NaN
    return [name, part.names?.[name]?.(value) ?? formatQuantity(value, unit)]
  })
  return Object.fromEntries(entries) as Record<string, string>
}

/** Returns the log message for one occurrence of a part. `settings` holds the formatted parameters at that time. */
export function partMessage(
  part: PartText,
  numbers: readonly number[],
  settings: Readonly<Record<string, string>>,
): string {
  const template = (numbers[3] === 1 ? part.flaggedMessage : undefined) ?? part.message ?? part.description
  return fillTemplate(fillTemplate(template, formatPartValues(part, numbers, 0)), settings)
}

/** Returns a part's text, with the message that applies to these parameters. */
export function partTextFor({ partMessages, partRegistry }: AnyLab, part: number, params: ParamValues): PartText {
  const message = partMessages?.[partRegistry.names[part]!]?.(params)
  return message === undefined ? partRegistry.texts[part]! : { ...partRegistry.texts[part]!, message }
}

/** Names a scope as the graph does: "orders", "web → orders" or "Clients". */
export const formatScope = ({ params }: AnyLab, scope: string): string =>
  Object.values(params as Params).find((param) => param.scope === scope)?.scopeTitle ?? scope

/** Prefixes a label with its scope, for lists that mix several services: "orders: Workers". */
export const qualifiedLabel = ({ label, scope, scopeTitle = scope }: Scoped & { readonly label: string }): string =>
  scope === undefined ? label : `${scopeTitle}: ${label}`

/** The acts that have a button of their own, by key. */
export const listButtonActs = ({ acts }: AnyLab): readonly (readonly [string, AnyLab['acts'][string]])[] =>
  Object.entries(acts).filter(([, { isPictureOnly }]) => !isPictureOnly)

/** Returns the short label of an act's timeline marker. */
export function markerLabel(lab: AnyLab, act: PlannedAct, values: ParamValues): string {
  const declared = act.do === undefined ? undefined : lab.acts[act.do]
  const parts = Object.entries(act.set ?? {}).flatMap(([name, value]) => {
    const param = (lab.params as Params)[name]
    if (!param) return []
    // Strategies that run side by side have all run from the start, so choosing one changes only what is shown.
    if (Object.values(lab.probes).some(({ selectedBy }) => selectedBy === name))
      return `showing ${formatParamValue(param, value).toLowerCase()}`
    if (param.kind === 'switch' && param.markers) return param.markers[value ? 'on' : 'off']
    return qualifiedLabel({ ...param, label: `${param.label} = ${formatParamValue(param, value)}`.toLowerCase() })
  })
  if (!declared) return parts.join(', ')
  const args = Object.entries(declared.args ?? {}) as [string, Param][]
  const texts = args.map(([name, arg]) => [name, bare(arg, act.with?.[name] ?? arg.default)])
  const flag = fillTemplate(declared.flag, Object.fromEntries(texts))
  // A derived lab has hundreds of parameters, so they are formatted only if the label uses one.
  const words = flag.includes('{')
    ? fillTemplate(flag, formatParams(mentionedIn(flag, lab.params), { ...values, ...act.set }))
    : flag
  // An advanced argument is named only where it was changed.
  const changed = args.flatMap(([name, arg]) => {
    const value = act.with?.[name] ?? arg.default
    return arg.advanced && value !== arg.default ? `${arg.label.toLowerCase()}: ${bare(arg, value)}` : []
  })
  return [words, ...changed, ...parts].join(', ')
}

/** Describes an act, including arguments that its marker omits: "crash (node: B)". */
export function describeAct(lab: AnyLab, act: PlannedAct, values: ParamValues): string {
  const { args = {}, flag = '' } = lab.acts[act.do ?? ''] ?? {}
  const details = Object.entries(args).flatMap(([name, arg]) => {
    const label = arg.label.toLowerCase()
    const value = act.with?.[name] ?? arg.default
    if (arg.as === 'switch') return value === 1 ? [label] : []
    if (arg.advanced) return []
    return flag.includes(`{${name}}`) ? [] : [`${label}: ${arg.nameOf?.(value) ?? bare(arg, value)}`]
  })
  return markerLabel(lab, act, values) + (details.length > 0 ? ` (${details.join(', ')})` : '')
}

/**
 * Returns the label of an act's button, which says more than its marker, if the act has that button's arguments. Those
 * of a picture's act are codes, so they are left out.
 */
export function findButtonLabel(lab: AnyLab, act: PlannedAct, pressed: PlannedAct['with'] = {}): string | undefined {
  const declared = lab.acts[act.do ?? '']
  const isAsPressed = Object.entries(act.with ?? {}).every(([name, value]) =>
    [pressed[name], declared?.args?.[name]?.default].includes(value),
  )
  return declared && !act.set && (isAsPressed || declared.isPictureOnly) ? qualifiedLabel(declared) : undefined
}

/** Names an act and its time for a reader who has not seen the controls: “Crash leader” at 00:20.0. */
export function describeChange(lab: AnyLab, act: PlannedAct, values: ParamValues): string {
  const label = findButtonLabel(lab, act)
  const action = label ? `“${label}”` : describeAct(lab, act, values)
  return `${action} at ${formatEventTime(act.at)}`
}

/** Returns template values for a preset's summary: parameters, probes, and baseline probes prefixed with `against.`. */
export function summaryValues(
  lab: AnyLab,
  params: ParamValues,
  here: Readonly<Record<string, number>>,
  against: Readonly<Record<string, number>> = {},
): Record<string, string> {
  const other = Object.entries(formatProbes(lab.probes, against)).map(([name, text]) => [`against.${name}`, text])
  return { ...formatParams(lab.params, params), ...formatProbes(lab.probes, here), ...Object.fromEntries(other) }
}

/**
 * Fills a part's template. Two values that differ, but would be printed alike, get the decimals that tell them apart.
 */
export function fillComparison(
  lab: AnyLab,
  part: PartText,
  template: string,
  values: ArrayLike<number>,
  params: ParamValues,
): string {
  const settings = mentionedIn<Param>(template, lab.params)
  const texts = { ...formatParams(settings, params), ...formatPartValues(part, values, 0) }
  const quantities = [
    ...(part.numbers ?? []).map((declared, index) => ({
      ...parseValueDeclaration(declared),
      value: values[index] ?? NaN,
    })),
    ...Object.entries(settings).flatMap(([name, param]) =>
      param.kind === 'number' ? [{ name, unit: param.unit, value: Number(params[name] ?? param.default) }] : [],
    ),
  ].filter(({ name }) => template.includes(`{${name}}`))
  const precise = quantities.flatMap(({ name, unit, value }) => {
    const twin = quantities.find(
      (other) =>
        other.value !== value &&
        formatQuantity(other.value, unit) === formatQuantity(value, unit) &&
        other.unit === unit,
    )
    const isCounted = name in settings && !['ms', 'share', '/s'].includes(unit)
    return twin ? [[name, formatApart(value, twin.value, isCounted ? '' : unit)]] : []
  })
  return fillTemplate(template, { ...texts, ...Object.fromEntries(precise) })
}

/** Returns the sentence that gives the reason for one occurrence of a part. */
export function formatReason(lab: AnyLab, index: number, values: readonly number[], params: ParamValues): string {
  const part = partTextFor(lab, index, params)
  const message = values[3] === 1 ? (part.flaggedMessage ?? part.message) : part.message
  const text = capitalize(
    fillComparison(lab, part, part.reason ?? message ?? part.rule ?? part.description, values, params),
  )
  return text.endsWith('.') ? text : `${text}.`
}
