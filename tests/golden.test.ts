import { existsSync, readFileSync, writeFileSync } from 'node:fs'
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
import { type Fingerprint, fingerprint } from './fingerprint.ts'

const catalog = await loadLabs()

/**
 * Each preset's link and expected hashes, which refactoring must not change. `UPDATE_GOLDEN=1` rewrites the file, and
 * `UPDATE_GOLDEN=gossip` rewrites one lab's entries.
 */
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

function fingerprintOf(link: string): Fingerprint {
  const read = readLink(link, labs)
  if (read.kind !== 'lab' || read.errors.length > 0 || !read.shared.position) throw new Error(`${link} is not legal`)
  const { scenario, position } = read.shared
  return fingerprint(labs.find(({ id }) => id === scenario.lab) as AnyLab, scenario, position)
}

const recorded = existsSync(FILE) ? (JSON.parse(readFileSync(FILE, 'utf8')) as Golden) : {}
const update = process.env['UPDATE_GOLDEN']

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

/** The golden entries after any requested update. */
const golden: Golden = update
  ? Object.fromEntries(
      presets.map(({ name, computeLink }) => {
        const kept = update === '1' || name.startsWith(`${update}/`) ? undefined : recorded[name]
        if (kept) return [name, kept]
        const link = computeLink()
        checkShortLinks(name, link)
        return [name, { link, ...fingerprintOf(link) }]
      }),
    )
  : recorded
if (update) writeFileSync(FILE, `${JSON.stringify(golden, undefined, 2)}\n`)

test.each(presets)('the recorded link of $name matches the current preset', ({ name, computeLink }) => {
  expect(golden[name]?.link).toBe(computeLink())
})

test.each(Object.entries(golden))('%s reproduces its recorded behaviour and digest', (_, known) => {
  expect({ link: known.link, ...fingerprintOf(known.link) }).toEqual(known)
})

test.each(presets)('the short link of $name opens what its long one opens', ({ name, computeLink }) => {
  const link = golden[name]?.link ?? computeLink()
  const read = readLink(link, labs)
  if (read.kind !== 'lab') throw new Error(`${link} is not legal`)
  const short = encodeShortLink(read.shared, labs.find(({ id }) => id === read.shared.scenario.lab)!)
  expect(readLink(short, labs)).toEqual(read)
  if (!name.includes('/your-')) expect(short).toMatch(/^[\w/-]+\?s=\d+&at=[\d.~]+&end$/)
})

test('every recorded preset still exists', () => {
  expect(Object.keys(golden).sort()).toEqual(presets.map(({ name }) => name).sort())
})
