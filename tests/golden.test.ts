import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { loadSandboxFor } from '../src/contract/design/code-slot.ts'
import type { AnyLab } from '../src/contract/lab.ts'
import type { Params } from '../src/contract/param.ts'
import type { Preset } from '../src/contract/preset.ts'
import type { CodingTask } from '../src/course/model/coding-task.ts'
import { codeScenario } from '../src/course/model/task-run.ts'
import { loadLabs, loadSystemLab } from '../src/labs/catalog.ts'
import { loadCodingTask } from '../src/labs/task-catalog.ts'
import { simulationSetup, toInterventions } from '../src/scenario/run.ts'
import { presetScenario, type Scenario, type SharedScenario, withDesign } from '../src/scenario/scenario.ts'
import { encodeLink, encodeShortLink, readLink } from '../src/scenario/sharing/codec.ts'
import { Simulation } from '../src/sim/simulation.ts'
import { toyLab } from './contract/toy-lab.ts'
import { describeStale, isRegenerating, readDerivedFile } from './derived-files.ts'
import { type Fingerprint, fingerprint } from './fingerprint.ts'

const catalog = await loadLabs()

/** Each preset's link and expected hashes, which refactoring must not change. */
type Golden = Readonly<Record<string, Fingerprint & { readonly link: string }>>

const FILE = 'tests/golden.json'
const labs: readonly AnyLab[] = [toyLab, ...catalog, await loadSystemLab()]

/** How many seconds of a coding task's playback are recorded. */
const CODE_SECONDS = 40

/** A scenario, positioned at its last event by a time. */
function sharedAt(lab: AnyLab, scenario: Scenario, time: number): SharedScenario {
  const simulation = new Simulation(simulationSetup(lab, scenario))
  simulation.plan(toInterventions(lab, scenario))
  simulation.advance({ time, event: Infinity })
  return { scenario, position: simulation.position, breakpoints: [] }
}

const shared = (lab: AnyLab, { key, shows }: Preset<Params>, design = ''): SharedScenario =>
  sharedAt(lab, withDesign(lab, presetScenario(lab, key), design), shows.by)

const codingTasks = await Promise.all(labs.map(({ id }) => loadCodingTask(id)))
await loadSandboxFor(labs, codingTasks)

/** The solution of a coding task under the task's traffic. */
const solutionRun = (lab: AnyLab, { scenario, reference, speed = 1 }: CodingTask): SharedScenario =>
  sharedAt(lab, codeScenario(lab, scenario, reference), CODE_SECONDS * 1000 * speed)

/** A preset's link takes a run to compute, so it is computed only on request. */
const presets = labs.flatMap((lab, at) => [
  ...(lab.presets as readonly Preset<Params>[]).map((preset) => ({
    name: `${lab.id}/${preset.key}`,
    computeLink: () => encodeLink(shared(lab, preset)),
  })),
  ...[codingTasks[at] ?? []].flat().map((task) => ({
    name: `${lab.id}/your-code`,
    computeLink: () => encodeLink(solutionRun(lab, task)),
  })),
  ...(lab.designSlot?.all() ?? []).map(({ tasks }, index) => ({
    name: `${lab.id}/your-design${index === 0 ? '' : `-${index + 1}`}`,
    computeLink: () => encodeLink(shared(lab, lab.presets[0]!, tasks.at(-1)!.solution)),
  })),
])

function openLink(link: string): SharedScenario {
  const read = readLink(link, labs)
  if (read.kind !== 'lab' || read.errors.length > 0) throw new Error(`${link} is not legal`)
  return read.shared
}

function fingerprintOf(link: string): Fingerprint {
  const { scenario, position } = openLink(link)
  return fingerprint(labs.find(({ id }) => id === scenario.lab) as AnyLab, scenario, position!)
}

const fieldsOf = (link: string): Record<string, string> => Object.fromEntries(new URLSearchParams(link.split('?')[1]))

const shorten = (value = 'nothing'): string => (value.length > 60 ? `${value.slice(0, 60)}…` : value)

/**
 * Lists how a run differs from the one that a recorded link opens. That link lacks the parameters that were added
 * later, and opens with their defaults, so a new parameter is no difference unless the preset sets it.
 */
function listChanges(recordedLink: string, link: string): readonly string[] {
  const read = readLink(recordedLink, labs)
  const before = { ...(read.kind === 'lab' && fieldsOf(encodeLink(read.shared))), ...fieldsOf(recordedLink) }
  const now = fieldsOf(link)
  return Object.keys({ ...before, ...now })
    .filter((key) => before[key] !== now[key])
    .map((key) => `${key} was ${shorten(before[key])}, and is now ${shorten(now[key])}`)
}

const labIdOf = (name: string): string => name.split('/')[0]!

/** The toy lab is not in the catalog, so it is regenerated only with all labs. */
const staleMessage = (name: string): string => describeStale(FILE, labIdOf(name) === toyLab.id ? '' : labIdOf(name))

const recorded = JSON.parse(readDerivedFile(FILE) || '{}') as Golden

/** Short links omit preset values, so a recorded preset may change only with its lab's semantics. */
function checkShortLinks(name: string, link: string): void {
  const [before, now] = [recorded[name]?.link ?? link, link].map((text) => new URLSearchParams(text.split('?')[1]))
  if (name.includes('/your-') || before!.get('s') !== now!.get('s')) return
  const changed = [...before!.keys(), 'acts'].find((key) => key !== 'at' && before!.get(key) !== now!.get(key))
  if (changed)
    throw new Error(
      `${name} has another ${changed}: raise its lab's semantics, or delete the record if it is not released`,
    )
}

/** A recorded link stays for as long as it opens the same run, so that the file changes only where a run does. */
function record(name: string, link: string): Golden[string] {
  checkShortLinks(name, link)
  const known = recorded[name]?.link
  const kept = known !== undefined && listChanges(known, link).length === 0 ? known : link
  return { link: kept, ...fingerprintOf(kept) }
}

/** The golden entries after any requested update. */
const golden: Golden = isRegenerating()
  ? Object.fromEntries(
      presets.map(({ name, computeLink }) => {
        const kept = isRegenerating(labIdOf(name)) ? undefined : recorded[name]
        return [name, kept ?? record(name, computeLink())]
      }),
    )
  : recorded
if (isRegenerating()) writeFileSync(FILE, `${JSON.stringify(golden, undefined, 2)}\n`)

test.each(presets)('the recorded link of $name opens the current preset', ({ name, computeLink }) => {
  const known = golden[name]?.link
  expect(known ? listChanges(known, computeLink()) : ['it has no record'], staleMessage(name)).toEqual([])
})

test.each(Object.entries(golden))('%s reproduces its recorded behaviour and digest', (name, { link, ...known }) => {
  expect(readLink(link, labs), staleMessage(name)).toMatchObject({ kind: 'lab', errors: [] })
  expect(fingerprintOf(link), staleMessage(name)).toEqual(known)
})

test('a link that was recorded before a parameter existed still matches, unless the preset sets that parameter', () => {
  const { link } = recorded['toy-gate/loose']!
  const without = (key: string): string => link.replace(new RegExp(`&${key}=[^&]*`), '')
  expect(without('hold')).not.toBe(link)
  expect(listChanges(without('hold'), link)).toEqual([])
  expect(listChanges(without('breaks'), link)).toEqual(['breaks was 0.1, and is now 0'])
})

test.each(presets)('the short link of $name opens what its long one opens', ({ name, computeLink }) => {
  const link = golden[name]?.link ?? computeLink()
  const read = readLink(link, labs)
  if (read.kind !== 'lab') throw new Error(`${link} is not legal`)
  const short = encodeShortLink(read.shared, labs.find(({ id }) => id === read.shared.scenario.lab)!)
  expect(readLink(short, labs), staleMessage(name)).toEqual(read)
  if (!name.includes('/your-')) expect(short, staleMessage(name)).toMatch(/^[\w/-]+\?s=\d+&at=[\d.~]+&end$/)
})

test('every recorded preset still exists', () => {
  expect(Object.keys(golden).sort(), describeStale(FILE)).toEqual(presets.map(({ name }) => name).sort())
})
