import { expect, test } from 'vitest'
import { formatTimestamp } from '../../src/base/units.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { findViolatedInvariant } from '../../src/course/check/run.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { withSettings } from '../../src/scenario/scenario.ts'
import { testDerivedFile } from '../derived-files.ts'
import { applyAllQuickFixes, designed, exerciseOf, play } from './running.ts'

const labs = (await loadLabs()).filter(({ number }) => number <= 7)

/** Describes how a design behaves in the lab's first preset. */
function outcome(lab: AnyLab, text: string): string {
  const until = lab.presets[0]!.shows.by
  const { run, designSlot } = play(lab, designed(lab, text), until)
  expect(findViolatedInvariant(lab.designSlot!.install(text), run)).toBeUndefined()
  if (!designSlot.difference) return `as the reference until ${formatTimestamp(until)}`
  const { reference, time, yours } = designSlot.difference
  return `“${yours}” in place of “${reference}” at ${formatTimestamp(time)}`
}

function report(lab: AnyLab, text: string): readonly string[] {
  const { diagnostics, lines, runs } = lab.designSlot!.review(text)
  const messages = diagnostics.map(
    ({ fix, line, message, severity }) => `line ${line}, ${severity}: ${message}${fix ? ` [${fix.label}]` : ''}`,
  )
  if (!runs) return messages
  return [
    `read: a ${lab.designSlot!.install(text).partRegistry.diagrams.design.kind} with ${Object.keys(lines).length} arrows`,
    ...messages,
    `as written: ${outcome(lab, text)}`,
    `after quick fixes: ${outcome(lab, applyAllQuickFixes(lab, text))}`,
  ]
}

/** Describes how the lab's sample diagrams parse, accept quick fixes and run. */
function reportExercises(lab: AnyLab): string {
  const texts = [1, 2, 3].map((number) => exerciseOf(lab, number))
  if (lab.designSlot!.exercise) expect(texts).toContain(lab.designSlot!.exercise)
  const reports = texts.map((text, index) => [`Diagram ${index + 1}`, ...report(lab, text)].join('\n  '))
  return `${reports.join('\n')}\n`
}

for (const lab of labs) testDerivedFile(`tests/design/exercises/${lab.id}.txt`, () => reportExercises(lab), lab.id)

const MECHANISMS = [
  ['circuit-breaker', 1],
  ['circuit-breaker', 2],
  ['rate-limiting', 2],
  ['distributed-lock', 2],
  ['backpressure', 1],
  ['backpressure', 2],
  ['autoscaling', 1],
  ['autoscaling', 2],
  ['health-checks', 1],
  ['health-checks', 2],
] as const

const labNamed = (id: string): AnyLab => labs.find((lab) => lab.id === id)!

test.each(MECHANISMS)(
  '%s, diagram %i, is read whole, and offers a completion for whatever it leaves open',
  (id, number) => {
    const lab = labNamed(id)
    const listFaults = (text: string) =>
      lab.designSlot!.review(text).diagnostics.filter(({ isWarning, severity }) => isWarning || severity !== 'note')
    expect(listFaults(exerciseOf(lab, number)).filter(({ fix }) => !fix)).toEqual([])
    expect(listFaults(applyAllQuickFixes(lab, exerciseOf(lab, number)))).toEqual([])
  },
)

test('the sample queue is Rejecting when it is full', () => {
  const lab = labNamed('backpressure')
  const scenario = withSettings(designed(lab, exerciseOf(lab, 1), 'disobedient'), { offered: 400 })
  const { run, designSlot } = play(lab, scenario, 0)
  const signals = new Set<string>()
  for (let time = 0; time < 3000; time += 10) {
    run.advance({ time, event: Infinity })
    signals.add(designSlot.answer)
  }
  expect(signals).toContain('red')
  expect(designSlot.difference).toBeUndefined()
})
