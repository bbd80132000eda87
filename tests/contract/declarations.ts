import { listButtonActs } from '../../src/contract/display/text.ts'
import { isFreePlay } from '../../src/contract/example.ts'
import type { Act, AnyLab } from '../../src/contract/lab.ts'
import { type Param, type Params, validValue } from '../../src/contract/param.ts'
import type { Preset } from '../../src/contract/preset.ts'
import { RESERVED_LINK_KEYS } from '../../src/scenario/sharing/link-text.ts'
import type { ContractRule } from './rule.ts'

/** Keys appear in links and lessons, so they start with a letter and contain only letters, digits and dashes. */
const NAME = /^[a-z][a-zA-Z0-9-]*$/
/** The app's reserved keyboard shortcuts, case-insensitive. */
const RESERVED = [' ', '.', ',', '>', ':', '[', ']', 'r', 'b', 'n', '0', '?', '/']

const paramsOf = (lab: AnyLab): readonly (readonly [string, Param])[] => Object.entries(lab.params as Params)
const actsOf = (lab: AnyLab): readonly (readonly [string, Act<Params, unknown>])[] => Object.entries(lab.acts)

/** Returns duplicate names. */
export const findDuplicates = (names: readonly string[]): readonly string[] =>
  names.filter((name, index) => names.indexOf(name) !== index)

/** Returns the parameter entries that are invalid or unknown. */
export function* findInvalidValues(lab: AnyLab, values: object, where: string): Iterable<string> {
  for (const [name, value] of Object.entries(values)) {
    const param = Object.hasOwn(lab.params, name) ? (lab.params as Params)[name] : undefined
    if (!param) yield `${where} names the unknown parameter ${name}`
    else if (validValue(param, value) !== value) yield `${where} sets ${name} to ${value}, which is invalid`
  }
}

export const declarationRules: readonly ContractRule[] = [
  {
    name: 'every parameter has a unique key, a range and a valid default',
    *violations({ lab }) {
      for (const [name, param] of paramsOf(lab)) {
        if (!NAME.test(name)) yield `${name} is not a valid key`
        if (RESERVED_LINK_KEYS.includes(name)) yield `${name} is a reserved link field`
        if (validValue(param, param.default) !== param.default) yield `the default of ${name} is invalid`
        if (param.kind === 'choice') {
          for (const key of Object.keys(param.options))
            if (!NAME.test(key)) yield `the option ${key} of ${name} is not a valid key`
          if (Object.keys(param.options).length < 2) yield `${name} has fewer than two options`
        }
        if (param.kind !== 'number') continue
        if (!(param.min < param.max && param.step > 0)) yield `${name} has no range`
        if (param.scale === 'log' && param.min < 0) yield `${name} has a logarithmic scale with a negative minimum`
        if (validValue(param, param.max) !== param.max) yield `the maximum of ${name} is not on a step boundary`
      }
      if (!['load', 'mechanism', 'faults'].every((group) => paramsOf(lab).some(([, param]) => param.group === group))) {
        yield 'a group of parameters is empty'
      }
    },
  },
  {
    name: 'every act has a unique shortcut, an effect and plain-data events',
    *violations({ lab }) {
      const acts = actsOf(lab)
      for (const key of findDuplicates(listButtonActs(lab).map(([, { key }]) => key.toLowerCase())))
        yield `the key ${key} is bound to two acts`
      for (const [name, { key, args = {}, sets, event, isPictureOnly }] of acts) {
        if (!NAME.test(name)) yield `${name} is not a valid key`
        if (key.length !== (isPictureOnly ? 0 : 1) || RESERVED.includes(key.toLowerCase()))
          yield `${name} has the key “${key}”, which is reserved`
        if (!event && !sets) yield `${name} does nothing`
        yield* findInvalidValues(lab, sets ?? {}, name)
        for (const set of Object.keys(sets ?? {}))
          if ((lab.params as Params)[set]?.restarts) yield `${name} sets ${set}, which restarts the run`
        for (const [arg, param] of Object.entries(args)) {
          if (!NAME.test(arg)) yield `${arg} of ${name} is not a valid key`
          if (validValue(param, param.default) !== param.default) yield `the default of ${arg} of ${name} is invalid`
        }
        const created = event?.(Object.fromEntries(Object.entries(args).map(([arg, param]) => [arg, param.default])))
        if (JSON.stringify(created) !== JSON.stringify(structuredClone(created)))
          yield `${name} creates an event that is not plain data`
      }
    },
  },
  {
    name: 'diagrams and charts refer only to declared keys',
    *violations({ lab }) {
      const { diagrams, charts, partRegistry, main, probes } = lab
      // A view that shares a diagram's key embeds it.
      for (const key of [diagrams, lab.views ?? []].flatMap((list) => findDuplicates(list.map(({ key }) => key))))
        yield `the diagram ${key} is duplicated`
      for (const { key, labels } of diagrams) {
        if (!Object.hasOwn(partRegistry.diagrams, key)) yield `the diagram ${key} is not in the part registry`
        const labelled = Object.keys(labels?.(defaultsOf(lab)) ?? {})
        for (const part of labelled)
          if (!partRegistry.names.includes(`${key}.${part}`)) yield `${key} labels the unknown part ${part}`
      }
      for (const key of Object.keys(partRegistry.diagrams))
        if (!diagrams.some((shown) => shown.key === key)) yield `${key} is never shown`
      if (main !== undefined && partRegistry.diagrams[main]?.kind !== 'machine')
        yield `${String(main)} is not a state machine`
      for (const key of findDuplicates(charts.map(({ key }) => key))) yield `the chart ${key} is duplicated`
      for (const { key, series } of charts) {
        for (const { probe } of series)
          if (!Object.hasOwn(probes, probe)) yield `the chart ${key} shows the unknown probe ${probe}`
      }
      for (const name of Object.keys(probes)) if (!NAME.test(name)) yield `${name} is not a valid key`
    },
  },
  {
    name: 'the lab has all required content',
    *violations({ lab }) {
      const counts: readonly (readonly [string, number, number, number])[] = [
        ['presets', lab.presets.filter(({ key }) => !isFreePlay(lab, key)).length, 1, 10],
        ['challenges', lab.challenges.length, 0, 4],
        ['diagrams', lab.diagrams.length, 1, 6],
        ['charts at once', Math.max(...lab.presets.map((preset) => chartsShown(lab, preset))), 1, 9],
        ['invariants', lab.invariants.length, 1, 8],
        ['exporters', lab.exporters.length, 0, 8],
        ['omissions', lab.omissions.length, 1, 8],
      ]
      for (const [what, count, min, max] of counts) {
        if (count < min || count > max) yield `it has ${count} ${what}, not ${min} to ${max}`
      }
      if (!NAME.test(lab.id) || !(lab.number >= 1) || !(lab.semantics >= 1))
        yield 'its id, number or semantics is invalid'
      if (!Number.isInteger(lab.sampleInterval) || lab.sampleInterval <= 0)
        yield 'its sampling period is not a whole number of milliseconds'
    },
  },
]

/** Counts the charts that are visible when a preset starts. */
const chartsShown = (lab: AnyLab, { params }: Preset<Params>): number => {
  const values = { ...(defaultsOf(lab) as object), ...params }
  return lab.charts.filter(({ shownWhen }) => shownWhen?.(values as never) ?? true).length
}

/** The default of every parameter. */
export const defaultsOf = (lab: AnyLab): never =>
  Object.fromEntries(paramsOf(lab).map(([name, param]) => [name, param.default])) as never
