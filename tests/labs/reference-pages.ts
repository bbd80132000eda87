import { escapeText } from '../../src/base/markdown.ts'
import { formatSetting } from '../../src/base/units.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { Params } from '../../src/contract/param.ts'
import { type Ranged, validRange } from '../../src/contract/range.ts'

const GENERATED = "This page is generated from the labs' declarations. Update it with `npm run regenerate`."

const INTRODUCTION = `# Labs

For each lab: the sources that \`npm run theory\` checks it against, its export
formats and what its model omits. [Evidence](../evidence.md#export-evidence) explains the evidence levels in brackets,
[Formats](formats.md) lists the imports, and [Ranges](lab-ranges.md) the limits of each parameter.

${GENERATED}
`

function describeRange(param: Ranged): string {
  const { min, max } = validRange(param)
  return `${formatSetting(min, param.unit)} to ${formatSetting(max, param.unit)}`
}

/** A slider for each kind of value that has no limits of its own. */
const kinds: Readonly<Record<string, Ranged>> = {
  Duration: { unit: 'ms', min: 1, max: 2, step: 1 },
  Rate: { unit: '/s', min: 1, max: 2, step: 1 },
  Bandwidth: { unit: 'Mbit/s', min: 1, max: 2, step: 1 },
  CPU: { unit: 'CPUs', min: 1, max: 2, step: 1 },
  Memory: { unit: 'MiB', min: 1, max: 2, step: 1 },
  Size: { unit: 'bytes', min: 1, max: 2, step: 1 },
  Count: { unit: '', min: 1, max: 2, step: 1 },
  'Other number': { unit: '', min: 0.1, max: 2, step: 0.1 },
  Multiplier: { unit: 'x', min: 1, max: 2, step: 0.1 },
  Ratio: { unit: 'share', min: 0.1, max: 1, step: 0.1 },
}

const RANGES_INTRODUCTION = `# Parameter ranges

A slider covers the usual values of a parameter. Typed values, links, files and imports can use its whole valid range, which
follows from its kind:

| Kind | Valid range |
| --- | --- |
${Object.entries(kinds)
  .map(([kind, param]) => `| ${kind} | ${describeRange(param)} |`)
  .join('\n')}

The range always includes the slider's, so it starts at 0 if the slider does. A ratio stays below 100% if its slider does, and
reaches 10,000% if its slider exceeds 100%. A parameter that selects something, such as a node, has only its slider's values.
The sections below list the other exceptions, and \`setpoint-sim --lab <id> --list\` prints every range.

${GENERATED}
`

const list = (items: readonly string[]) => items.map((item) => `- ${escapeText(item)}`).join('\n')

/** Lists the parameters that have limits of their own, and gives each reason once. */
function ranges(lab: AnyLab): string {
  const limitsByReason = new Map<string, Map<string, readonly string[]>>()
  for (const [name, param] of Object.entries(lab.params as Params)) {
    if (param.kind !== 'number' || typeof param.limits !== 'object') continue
    const namesByRange = limitsByReason.get(param.limits.reason) ?? new Map<string, readonly string[]>()
    const range = describeRange(param)
    namesByRange.set(range, [...(namesByRange.get(range) ?? []), `\`${name}\``])
    limitsByReason.set(param.limits.reason, namesByRange)
  }
  const items = Array.from(limitsByReason, ([reason, namesByRange]) => {
    const limits = Array.from(namesByRange, ([range, names]) => `${names.join(', ')}: ${range}`)
    return `- ${limits.join('; ')}, because ${escapeText(reason)}.`
  })
  return `## ${lab.number}. ${lab.title}\n\n${items.join('\n') || 'No exceptions.'}`
}

/** Lists the sources of a lab's theory checks, without those that another one quotes in full. */
async function listSources(lab: AnyLab): Promise<readonly string[]> {
  const sources = [...new Set(((await lab.loadTheory?.()) ?? []).map(({ source }) => source))]
  return sources.filter((source) => !sources.some((other) => other !== source && other.includes(source)))
}

async function section(lab: AnyLab): Promise<string> {
  const formats = lab.exporters.map(
    ({ evidence, key, label }) => `${escapeText(label)} (\`${key}\`, ${evidence?.level ?? 'unchecked'})`,
  )
  return [
    `## ${lab.number}. ${lab.title}`,
    `**ID:** \`${lab.id}\``,
    `**Exports:** ${formats.join('; ') || 'none'}.`,
    '**Sources**',
    list(await listSources(lab)),
    '**Not modelled**',
    list(lab.omissions),
  ].join('\n\n')
}

/** The generated pages that have a section on each lab. */
export const referencePages = [
  { path: 'docs/reference/labs.md', introduction: INTRODUCTION, describeLab: section },
  { path: 'docs/reference/lab-ranges.md', introduction: RANGES_INTRODUCTION, describeLab: ranges },
] as const
