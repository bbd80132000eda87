import type { Chart, ReferenceLine } from '../../src/contract/chart.ts'
import { parseValueDeclaration } from '../../src/contract/display/text.ts'
import type { Act, AnyLab } from '../../src/contract/lab.ts'
import type { Params } from '../../src/contract/param.ts'
import type { PartText } from '../../src/machine/part.ts'
import type { ContractRule } from './rule.ts'

const UNITS = [
  'ms',
  '/s',
  'share',
  'calls',
  'requests',
  'tokens',
  'workers',
  'instances',
  'nodes',
  'node',
  'messages',
  'threads',
  'x',
  '',
]
/** A part carries at most four numbers. */
const MAX_NUMBERS = 4

const listPlaceholders = (template: string): readonly string[] =>
  [...template.matchAll(/\{(.*?)\}/g)].map(([, name = '']) => name)

type Text = readonly [where: string, text: string, maxLength: number]

const texts = (where: string, record: Readonly<Record<string, string>>, maxLength: number): readonly Text[] =>
  Object.entries(record).map(([name, text]) => [`${where} ${name}`, text, maxLength] as const)

/** Collects a lab's user-facing text. */
function collectTexts(lab: AnyLab): readonly Text[] {
  const params = Object.entries(lab.params as Params)
  const acts = Object.entries(lab.acts as Readonly<Record<string, Act<Params, unknown>>>)
  const charts: readonly Chart[] = lab.charts
  return [
    ['the title', lab.title, 40],
    ['the question', lab.question, 120],
    ...params.flatMap(([name, param]): readonly Text[] => [
      ...texts(name, { label: param.label }, 40),
      ...texts(name, { help: param.help }, 240),
      ...(param.kind === 'choice'
        ? Object.entries(param.options).flatMap(([key, option]): readonly Text[] => [
            ...texts(`${name} ${key}`, { label: option.label }, 40),
            ...texts(`${name} ${key}`, { help: option.help }, 240),
          ])
        : []),
    ]),
    ...acts.flatMap(([name, { label, help, flag }]): readonly Text[] => [
      ...texts(name, { label, flag }, 30),
      ...texts(name, { help }, 200),
    ]),
    ...charts.flatMap(({ key, title, empty, series }): readonly Text[] => [
      ...texts(key, { title }, 40),
      ...texts(key, { empty }, 100),
      ...series.map(({ probe, label }): Text => [`${key} ${probe}`, label, 30]),
    ]),
    ...lab.presets.flatMap(({ key, title, description }): readonly Text[] => [
      ...texts(key, { title }, 40),
      ...texts(key, { description }, 200),
    ]),
    ...lab.challenges.flatMap(({ key, title, text, hint }): readonly Text[] => [
      ...texts(key, { title }, 90),
      ...texts(key, { text, hint }, 400),
    ]),
    ...(lab.searches ?? []).flatMap(({ key, title, text }): readonly Text[] => [
      ...texts(key, { title }, 60),
      ...texts(key, { text }, 400),
    ]),
    ...(lab.importers ?? []).flatMap(({ key, label, help }): readonly Text[] => [
      ...texts(key, { label }, 40),
      ...texts(key, { help }, 300),
    ]),
    ...lab.invariants.flatMap(({ key, label, unchecked }): readonly Text[] => [
      ...texts(key, { label }, 80),
      ...(unchecked === undefined ? [] : texts(key, { unchecked }, 240)),
    ]),
    ...(lab.omissions as readonly string[]).map((text, index): Text => [`omission ${index + 1}`, text, 240]),
    ...lab.partRegistry.texts.map(
      (part: PartText, index): Text => [`${lab.partRegistry.names[index]} description`, part.description, 320],
    ),
    ...lab.diagrams.map(({ key, tab }): Text => [`${key} tab`, tab, 24]),
  ]
}

export const textRules: readonly ContractRule[] = [
  {
    name: 'UI text is non-empty, within its length limit and free of exclamation marks',
    *violations({ lab }) {
      for (const [where, text, maxLength] of collectTexts(lab)) {
        if (text.trim() === '') yield `${where} is empty`
        if (text.length > maxLength) yield `${where} has ${text.length} characters, more than ${maxLength}`
        if (text.includes('!')) yield `${where} has an exclamation mark`
      }
    },
  },
  {
    name: 'templates refer only to declared values and parameters',
    *violations({ lab }) {
      const params = Object.keys(lab.params)
      for (const [index, part] of (lab.partRegistry.texts as readonly PartText[]).entries()) {
        const where = lab.partRegistry.names[index]
        const numbers = part.numbers?.map(parseValueDeclaration) ?? []
        const known = [...params, ...numbers.map(({ name }) => name)]
        if (numbers.length > MAX_NUMBERS) yield `${where} has ${numbers.length} numbers`
        for (const { name, unit } of numbers)
          if (!UNITS.includes(unit)) yield `${name} of ${where} has the unknown unit ${unit}`
        for (const template of [part.rule, part.message]) {
          for (const name of listPlaceholders(template ?? ''))
            if (!known.includes(name)) yield `${where} uses the unknown placeholder ${name}`
        }
        for (const name of listPlaceholders(part.label ?? ''))
          if (!params.includes(name)) yield `the label of ${where} uses the unknown placeholder ${name}`
      }
      for (const [name, { flag, args }] of Object.entries(lab.acts as Readonly<Record<string, Act<Params, unknown>>>)) {
        const known = [...params, ...Object.keys(args ?? {})]
        for (const used of listPlaceholders(flag))
          if (!known.includes(used)) yield `the marker label of ${name} uses the unknown placeholder ${used}`
      }
      for (const { key, marks = [] } of lab.charts as readonly Chart[]) {
        const labels = (marks as readonly ReferenceLine<Params>[]).flatMap(({ label }) => listPlaceholders(label))
        for (const used of labels)
          if (!params.includes(used)) yield `a reference line of ${key} uses the unknown placeholder ${used}`
      }
    },
  },
]
