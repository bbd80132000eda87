import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { escapeText } from '../../src/base/markdown.ts'
import { formatSetting } from '../../src/base/units.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { Params } from '../../src/contract/param.ts'
import { type Grid, validRange } from '../../src/contract/range.ts'

const GENERATED = "This page is generated from the labs' declarations. Update it with `npm run regenerate`."

const INTRODUCTION = `# Labs

For each lab: the shared code in \`src/\` that it runs on, the results that \`npm run theory\` checks it against, its export
formats and what its model omits. [Evidence](../evidence.md#export-evidence) explains the evidence levels in brackets,
[Formats](formats.md) lists the imports, and [Ranges](lab-ranges.md) the limits of each parameter.

${GENERATED}
`

const RANGES_INTRODUCTION = `# Parameter ranges

The numeric parameters of each [lab](labs.md). A slider covers the usual values. Typed values, links, files and imports can
use the whole valid range.

${GENERATED}
`

function sharedFolders(id: string): string[] {
  const root = join('src/labs', id)
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'))
  const imports = files.flatMap(
    (file) => readFileSync(join(root, file), 'utf8').match(/(engines|kits)\/[\w-]+(?=\/)/g) ?? [],
  )
  return [...new Set(imports)].sort()
}

const list = (items: readonly string[]) => items.map((item) => `- ${escapeText(item)}`).join('\n')

/** A table of the numeric parameters, with the slider's range and the valid range. Those with equal ranges share a row. */
function ranges(lab: AnyLab): string {
  const namesByRanges = new Map<string, readonly string[]>()
  for (const [name, param] of Object.entries(lab.params as Params)) {
    if (param.kind !== 'number') continue
    const valid = validRange(param)
    const span = ({ min, max }: Grid): string =>
      `${formatSetting(min, param.unit)} to ${formatSetting(max, param.unit)}`
    const reason = valid.reason ? `, because ${escapeText(valid.reason)}` : ''
    const cells = `${span(param)} | ${span(valid)}${reason}`
    namesByRanges.set(cells, [...(namesByRanges.get(cells) ?? []), `\`${name}\``])
  }
  const rows = Array.from(namesByRanges, ([cells, names]) => `| ${names.join(', ')} | ${cells} |`)
  const table = ['| Parameter | Slider | Valid range |', '| --- | --- | --- |', ...rows]
  return `## ${lab.number}. ${lab.title}\n\n${table.join('\n')}`
}

async function section(lab: AnyLab): Promise<string> {
  const folders = sharedFolders(lab.id).map((folder) => `\`${folder}\``)
  const formats = lab.exporters.map(
    ({ evidence, key, label }) => `${escapeText(label)} (\`${key}\`, ${evidence?.level ?? 'unchecked'})`,
  )
  return [
    `## ${lab.number}. ${lab.title}`,
    `\`${lab.id}\`: ${lab.question}`,
    `**Built on:** ${folders.join(', ')}.`,
    `**Exports:** ${formats.join('; ') || 'none'}.`,
    '**Theory and sources**',
    list(((await lab.loadTheory?.()) ?? []).map(({ title, source }) => `${title}: ${source}`)),
    '**Not modelled**',
    list(lab.omissions),
  ].join('\n\n')
}

/** The generated pages that have a section on each lab. */
export const referencePages = [
  { path: 'docs/reference/labs.md', introduction: INTRODUCTION, describeLab: section },
  { path: 'docs/reference/lab-ranges.md', introduction: RANGES_INTRODUCTION, describeLab: ranges },
] as const
