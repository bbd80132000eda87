// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest'
import { centerOf, distance } from '../../../../../src/app/features/play/design/drawing/geometry.ts'
import { listConditions } from '../../../../../src/app/features/play/design/drawing/sentence.ts'
import { arrange } from '../../../../../src/app/features/play/design/layout/arrange.ts'
import { placeNodes } from '../../../../../src/app/features/play/design/layout/places.ts'
import { describeDrawn } from '../../../../../src/app/features/play/design/layout/use-steady-layout.ts'
import { lineHeight } from '../../../../../src/app/ui/svg-element.ts'
import { designOf } from '../../../../../src/contract/design/design-slot.ts'
import type { DiagramTask } from '../../../../../src/course/model/course-task.ts'
import { withDesignChallenges } from '../../../../../src/course/model/design-challenge.ts'
import { diagramScenario } from '../../../../../src/course/model/task-run.ts'
import { startRun } from '../../../../../src/experiment/condition.ts'
import { loadLabs } from '../../../../../src/labs/catalog.ts'
import { loadTasks } from '../../../../../src/labs/task-catalog.ts'

const subjects = (
  await Promise.all(
    (
      await loadLabs()
    ).map(async (lab) =>
      withDesignChallenges(lab, await loadTasks(lab.id))
        .filter((task): task is DiagramTask => task.kind === 'diagram')
        .map((task) => ({ name: `${lab.id}/${task.key}`, lab, task })),
    ),
  )
).flat()

const open = (name: string) => subjects.find((each) => each.name === name)!

function draw({ lab, task }: (typeof subjects)[number], design: string) {
  const installed = lab.designSlot!.install(design)
  const { world, params, now } = startRun(installed, diagramScenario(lab, task, { design }))
  const { notes = {}, values } = installed.diagrams[0]!.highlight(world, params, now)
  return { ...describeDrawn(installed, lab.designSlot!.review(design).parts!, notes), values }
}

describe.each(subjects)('$name', (subject) => {
  const starter = draw(subject, designOf(subject.task.starter))
  const reference = draw(subject, designOf(subject.task.reference))

  test.each(['wide', 'tall'] as const)(
    'no box moves between the starter and the reference on a %s sheet',
    (orientation) => {
      const planned = placeNodes(reference.parts)
      const first = placeNodes(starter.parts, planned)!
      const [before, after] = [starter, reference].map((design) => {
        const { edges, nodes, width } = arrange(design, placeNodes(design.parts, first, planned)!, orientation)!
        for (const { label } of edges.values())
          expect(label?.height ?? 0).toBeLessThanOrEqual((orientation === 'wide' ? 5 : 7) * lineHeight)
        return new Map(
          design.parts.nodes.map(({ key, name }) => {
            const { x, y } = centerOf(nodes.get(design.source.nodes[key!]!.id)!)
            return [name, { x: x / width, y: y / width }]
          }),
        )
      })
      for (const [name, center] of before!) expect(distance(center, after!.get(name) ?? center), name).toBeCloseTo(0)
    },
  )
})

test('every rule of a state has a line in its box', () => {
  for (const subject of subjects) {
    const { notes, parts } = draw(subject, designOf(subject.task.reference))
    for (const { key, rules } of parts.kind === 'states' ? parts.nodes : [])
      expect(notes[key!]!.split('\n').filter(Boolean).length, subject.name).toBeGreaterThanOrEqual(rules.length)
  }
})

test('a wrong arrow or a new name moves no box, and too many states get no places', () => {
  const { lab, task } = open('autoscaling/5.2')
  const read = (text: string) => lab.designSlot!.review(text).parts!
  const text = designOf(task.starter)
  const places = placeNodes(read(text))!
  expect(placeNodes(read(`${text}\nScalingUp --> ScalingDown : ready`), places)).toEqual(places)
  expect(placeNodes(read(text.replace('Cooldown', 'Rest')), places)!.get('Rest')).toBe(places.get('Cooldown'))
  expect(placeNodes(read(`${text}\nA --> B : ready\nB --> C : ready`), places)).toBeUndefined()
})

test('a state shows its rules in words, and its variable has a value', () => {
  const subject = open('autoscaling/noise')
  const { notes, values } = draw(
    subject,
    `${designOf(subject.task.reference)}\nCooldown : evaluation [mean > upper] / add`,
  )
  expect(Object.values(notes)).toEqual([
    '• on entry: set the average CPU to 55%\n• an evaluation is due: update the average CPU\n' +
      '• otherwise: keep the instance count',
    'afterwards: keep the instance count',
    '• if the average CPU is more than 80%: add an instance\n• otherwise: keep the instance count',
  ])
  expect(values).toEqual({ 'average CPU': '55%' })
})

test('a condition on an unset variable is listed with the action that it needs', () => {
  const { lab, task } = open('autoscaling/noise')
  const slot = lab.designSlot!
  const text = designOf(task.starter)
  expect(listConditions({ slot, text, parts: slot.review(text).parts! }).at(-1)).toMatchObject({
    label: 'the average CPU is … (first add the action “set the average CPU to …”)',
    isDisabled: true,
  })
})
