import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { formatQuantity } from '../../../src/base/units.ts'
import { conditionOf, type Field, type Section } from '../../../src/system/format/field.ts'
import {
  callSection,
  faultSection,
  serviceSection,
  systemSection,
  trafficSection,
} from '../../../src/system/format/fields.ts'
import { UNLIMITED } from '../../../src/system/format/limits.ts'
import { operationSection, routeSection } from '../../../src/system/format/operation-fields.ts'
import { poolSection } from '../../../src/system/format/pool-fields.ts'
import { system } from '../../../src/system/lab.ts'
import { queueSection } from '../../../src/system/mechanisms/queue/format.ts'
import { testDerivedFile } from '../../derived-files.ts'
import { start } from '../run.ts'

const INTRODUCTION = `# System reference

Every key of a [system file](system-format.md), and what the model omits. This page is generated from the field table;
update it with \`npm run regenerate system\`.`

function describeValues(field: Field): string {
  if (field.kind === 'switch') return '`true`, `false`'
  if (field.kind === 'choice')
    return Object.keys(field.options)
      .map((option) => `\`${option}\``)
      .join(', ')
  if (field.kind === 'amount') return 'Number or percentage'
  const { max, min, unit } = field
  return `${formatQuantity(min, unit === 'ms' || unit === 'share' ? unit : '')} to ${formatQuantity(max, unit)}`
}

function describeDefault(field: Field): string {
  if (field.required) return 'Required'
  if (field.kind === 'switch' || field.kind === 'choice') return `\`${field.default}\``
  if (field.kind === 'amount') return formatQuantity(field.default.value, field.default.percent ? 'share' : '')
  if (field.default === undefined) return ''
  return field.default === UNLIMITED && field.kind === 'integer'
    ? 'No limit'
    : formatQuantity(field.default, field.unit)
}

function describeField(field: Field): string {
  const options =
    field.kind === 'choice' ? Object.entries(field.options).map(([key, [, help]]) => `<br>\`${key}\`: ${help}`) : []
  return `${field.help}${field.realKey ? ` Compare \`${field.realKey}\`.` : ''}${options.join('')}`
}

/** Aligns the columns as the formatter does. The first row is the header. */
function formatTable([header = [], ...body]: readonly (readonly string[])[]): string {
  const widths = header.map((_, column) => Math.max(...[header, ...body].map((row) => row[column]!.length)))
  const rows = [header, widths.map((width) => '-'.repeat(width)), ...body]
  return rows.map((row) => `| ${row.map((cell, column) => cell.padEnd(widths[column]!)).join(' | ')} |`).join('\n')
}

/** Describes the keys in which a variant differs from its section. */
function describeVariant(base: Section, variant: NonNullable<Section['variant']>, path: string): readonly string[] {
  const { fields, help, label } = variant.section
  const own = Object.fromEntries(
    Object.entries(fields).filter(([key, field]) => base.fields[key] !== field && key !== 'metric'),
  )
  const absent = Object.keys(base.fields).flatMap((key) => (key in fields ? [] : `\`${key}\``))
  const others = `Its other keys are those above${absent.length > 0 ? `, except ${absent.join(' and ')}` : ''}.`
  return describeSection(
    { label, help: `With \`${conditionOf(variant)}\`. ${help} ${others}`, fields: own },
    path,
    '###',
    new Set(),
    new Map(),
  )
}

const anchorOf = (label: string): string => `#${label.toLowerCase().replaceAll(' ', '-')}`
const linkTo = (label: string): string => `[${label}](${anchorOf(label)})`

/** Names the rows that earlier sections have in full. `homes` has the label of the first section with each row. */
function describeRepeats(rows: readonly (readonly string[])[], homes: ReadonlyMap<string, string>): readonly string[] {
  const keysByHome = new Map<string, readonly string[]>()
  for (const row of rows) {
    const home = homes.get(row.join())
    if (home !== undefined) keysByHome.set(home, [...(keysByHome.get(home) ?? []), row[0]!])
  }
  return Array.from(keysByHome, ([home, keys]) => `As in ${linkTo(home)}: ${keys.join(', ')}.`)
}

/** Describes a section and then its nested ones. A section or key that was already described gets only a link. */
function describeSection(
  section: Section,
  path: string,
  level: string,
  seen: Set<Section>,
  homes: Map<string, string>,
): readonly string[] {
  if (seen.has(section)) return []
  seen.add(section)
  const nested = Object.entries(section.sections ?? {})
  const fields = Object.entries(section.fields)
  const inherited = fields.filter(([, field]) => field.inherited).map(([key]) => `\`${key}\``)
  const mappings = nested.map(([key, { label, whenFalse }]) => {
    const link = `[\`${key}\`](${anchorOf(label)})`
    return whenFalse ? `${link} (or \`false\`: ${whenFalse})` : link
  })
  const rows = [
    ...Object.entries(section.otherKeys ?? {}).map(([key, help]) => [`\`${key}\``, '', '', help]),
    ...fields
      .filter(([, field]) => !field.inherited)
      .map(([key, field]) => [`\`${key}\``, describeValues(field), describeDefault(field), describeField(field)]),
  ]
  const repeats = describeRepeats(rows, homes)
  const own = rows.filter((row) => !homes.has(row.join()))
  for (const row of own) homes.set(row.join(), section.label)
  return [
    `${level} ${section.label}`,
    `${path && `\`${path}\`: `}${section.help}`,
    ...(own.length > 0 ? [formatTable([['Key', 'Values', 'Default', 'Description'], ...own])] : []),
    ...repeats,
    ...(inherited.length > 0
      ? [`As in ${linkTo('Service')}, whose values are the defaults: ${inherited.join(', ')}.`]
      : []),
    ...(mappings.length > 0 ? [`Mappings: ${mappings.join(', ')}.`] : []),
    ...(section.variant ? describeVariant(section, section.variant, path) : []),
    ...nested.flatMap(([key, child]) => describeSection(child, key, '###', seen, homes)),
  ]
}

function describeFormat(): string {
  const seen = new Set<Section>()
  const homes = new Map<string, string>()
  const sections = [
    [systemSection, ''],
    [trafficSection, 'traffic'],
    [serviceSection, 'services.<name>'],
    [callSection, 'services.<name>.calls.<name>'],
    [operationSection, 'services.<name>.operations.<name>'],
    [
      {
        ...routeSection,
        otherKeys: { failover: routeSection.otherKeys!['failover']! },
        fields: { weight: routeSection.fields['weight']! },
        sections: {},
      },
      'services.<name>.route.<name>',
    ],
    [poolSection, 'services.<name>.pools.<name>'],
    [queueSection, 'queues.<name>'],
    [faultSection, 'faults'],
  ] as const
  const blocks = [
    INTRODUCTION,
    ...sections.flatMap(([section, path]) => describeSection(section, path, '##', seen, homes)),
    '## Not modelled',
    system.omissions.map((sentence) => `- ${sentence}`).join('\n'),
  ]
  return `${blocks.join('\n\n')}\n`
}

testDerivedFile('docs/reference/system-reference.md', describeFormat, 'system')

test.each(['docs/reference/system-format.md', 'docs/reference/system-model.md'])(
  'every complete system in %s runs',
  (page) => {
    const blocks = [...readFileSync(page, 'utf8').matchAll(/```yaml\n(.*?)```/gs)].map(([, text]) => text!)
    const complete = blocks.filter((text) => /^services:/m.test(text) && /^traffic:/m.test(text))
    expect(complete).not.toEqual([])
    for (const text of complete) expect(start(text).until(5000).read('succeeded')).toBeGreaterThan(0)
  },
)
