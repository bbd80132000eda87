import { beforeAll, expect, test } from 'vitest'
import { type DesignTask, withVersionMarker } from '../../src/contract/design/design-slot.ts'
import { startPhrase } from '../../src/contract/design/design-wording.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { findViolatedInvariant } from '../../src/course/check/run.ts'
import { DESIGN_SEEDS } from '../../src/course/model/design-challenge.ts'
import { readProbe } from '../../src/experiment/condition.ts'
import { runDigest } from '../../src/experiment/run-digest.ts'
import type { AnyViolationSearch } from '../../src/experiment/search.ts'
import { searchForViolation } from '../../src/experiment/search.ts'
import { withDesign } from '../../src/scenario/scenario.ts'
import { encodeLink, readLink } from '../../src/scenario/sharing/codec.ts'
import { Session } from '../../src/worker/session.ts'
import { runDesignTask } from '../course/check/runs.ts'
import { sampleSize } from '../sample.ts'
import { applyAllQuickFixes, designed, play } from './running.ts'

/** The scenarios in which each solution runs. They begin with those of the task's own check. */
const DRAWS = sampleSize(DESIGN_SEEDS.length + 5, 30)

/** Tests that every design slot must pass. */
export function designSlotContract(lab: AnyLab, designSlot = lab.designSlot!): void {
  const { empty, exercise, install: labWith, question, reference, review, tasks, words } = designSlot
  let sought: AnyViolationSearch
  let until: number
  beforeAll(async () => {
    sought = (await labWith(reference).loadTools()).searches![0]!
    until = sought.until
  })
  const found = (design: string) =>
    [...searchForViolation(lab, sought, { ...tasks[0]!.fixed, design }, 1, 20)].at(-1)?.found
  const worlds = (count: number) => Array.from({ length: count }, (_, world) => world)
  const fails =
    (task: DesignTask, design: string, settings = {}) =>
    (world: number) =>
      !runDesignTask(lab, task, { ...settings, design }, world).passed

  test('the reference design matches the engine under random seeds and actions, and the blank design does not', () => {
    expect(found(reference)).toBeUndefined()
    expect(found(empty)).toBeDefined()
  })

  test('the reference design gives users the same outcomes as the engine', () => {
    const [yours, engine] = [reference, ''].map((design) => {
      const { run } = play(
        lab,
        withDesign(lab, runDesignTask(lab, tasks[0]!, { design: reference }, 0).scenario, design),
        tasks[0]!.until,
      )
      return lab.metrics.slice(0, 2).map(({ probe }) => readProbe(lab, run, probe))
    })
    expect(yours).toEqual(engine)
  })

  test('every term and example parses', () => {
    const rules = words.map(({ kind, text }) => {
      if (kind === 'answer') return `${question} / ${text}`
      return kind === 'reading' || kind === 'slider' ? `[${text} > 0]` : text
    })
    const texts = rules.map((rule) => `${empty}\nOne --> Two : ${rule}`)
    for (const text of [...texts, empty, reference, ...tasks.map(({ solution }) => solution)]) {
      expect(
        review(text).diagnostics.filter(({ severity }) => severity !== 'note'),
        text,
      ).toEqual([])
    }
    expect(review(reference).diagnostics).toEqual([])
  })

  test('every event and decision has plain words, and every phrase compiles and is drawn in its words', () => {
    const { triggers, conditions, actions } = designSlot.wording
    const spoken = words.filter(({ kind }) => kind === 'event' || kind === 'answer').map(({ text }) => text)
    expect(Object.keys({ ...triggers, ...actions })).toEqual(expect.arrayContaining(spoken))
    const rules = [
      ...Object.keys(actions).map((action) => `${question} / ${action}`),
      ...Object.keys(triggers),
      ...Object.keys(conditions).map((condition) => `[${condition}]`),
    ]
    const text = [withVersionMarker(empty), ...rules.map((rule) => `One --> Two : ${startPhrase(rule)}`)].join('\n')
    expect(review(text).diagnostics.filter(({ severity }) => severity !== 'note')).toEqual([])
    const diagram = designSlot.install(text).partRegistry.diagrams.design
    for (const part of diagram.partKeys) expect(diagram.partText(part).label).not.toMatch(/ [<>=≥≤]|[[\]]/)
  })

  test.each(tasks.map((task, step) => [task.title, task, tasks[step - 1]?.solution ?? empty] as const))(
    '“%s” is passed by its solution, but not by the previous one or the blank design',
    (_, task, before) => {
      expect(worlds(DRAWS).filter(fails(task, task.solution, task.solvedWith))).toEqual([])
      for (const design of [before, empty]) expect(worlds(DESIGN_SEEDS.length).some(fails(task, design))).toBe(true)
    },
  )

  test('in every preset, wrong designs violate no lab invariant and render all views', () => {
    const texts = [tasks[0]!.solution, empty, ...(exercise ? [applyAllQuickFixes(lab, exercise)] : [])]
    for (const [index, { key }] of lab.presets.entries()) {
      const text = texts[index % texts.length]!
      const { run } = play(lab, designed(lab, text, key), until / 2)
      expect(findViolatedInvariant(lab, run), key).toBeUndefined()
      for (const view of labWith(text).views ?? [])
        expect(view.read(run.world, run.params as never, run.now)).toBeDefined()
    }
  })

  test('a link with a design reproduces the run exactly, including after a rewind', () => {
    const scenario = designed(lab, tasks.at(-1)!.solution)
    const read = readLink(encodeLink({ scenario, breakpoints: ['beside.differs'] }), [lab])
    expect(read).toMatchObject({ errors: [], shared: { scenario } })
    const session = new Session([lab], () => 0)
    session.handle({ id: 1, kind: 'open', scenario, position: { time: until, event: Infinity } })
    session.handle({ id: 2, kind: 'go', to: { time: until / 2, event: Infinity }, budget: 1, jump: true })
    expect(session.handle({ id: 3, kind: 'inspect' }).digest).toBe(runDigest(lab, play(lab, scenario, until / 2).run))
  })
}
