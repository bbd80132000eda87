import { expect, test } from 'vitest'
import { loadCourse } from '../../src/api/answers/course.ts'
import { labOf } from '../../src/contract/derive.ts'
import { loadSandboxFor } from '../../src/contract/design/code-slot.ts'
import { DESIGN, designOf } from '../../src/contract/design/design-slot.ts'
import { listFirstCharts } from '../../src/contract/display/first-screen.ts'
import { playSpeedOf } from '../../src/contract/play.ts'
import { playScenario } from '../../src/course/model/task-run.ts'
import { readProbe, startRun } from '../../src/experiment/condition.ts'
import { listPlayFaults } from '../../src/scenario/play-faults.ts'
import { parseScenarioFile, serializeScenarioFile } from '../../src/scenario/sharing/file.ts'

const subjects = (await loadCourse()).flatMap(({ lab, task }) =>
  task.kind === 'diagram' || task.kind === 'code' ? { name: `${lab.id}/${task.key}`, lab, task } : [],
)

/** Runs the reference for 30 s of playback. Play's main fault comes after 5 s, if at all. */
async function play({ lab: plain, task }: (typeof subjects)[number], hasFault: boolean) {
  const scenario = playScenario(plain, task, task.reference)
  await loadSandboxFor([plain], designOf(scenario.params))
  const lab = labOf(plain, scenario.params)
  const second = 1000 * playSpeedOf(lab)
  const acts = hasFault ? [{ at: 5 * second, ...listPlayFaults(lab, scenario.params)[0]!.start }] : []
  const run = startRun(lab, { ...scenario, acts: [...scenario.acts, ...acts] })
  run.advance({ time: 30 * second, event: Infinity })
  const arrows = lab.partRegistry.names.filter(
    (name, part) => name.startsWith(`${DESIGN}.`) && run.tally.counts[part]! > 0,
  )
  return { lab, run, scenario, arrows }
}

test.each(subjects)('the reference of $name opens in Play, and keeps running through its fault', async (subject) => {
  const { lab, run, scenario } = await play(subject, true)
  const file = serializeScenarioFile({ scenario, breakpoints: [] })
  expect(parseScenarioFile(file, [subject.lab])).toMatchObject({ shared: { scenario }, notices: [] })
  expect(lab).not.toBe(subject.lab)
  expect(run.halted).toBeUndefined()
})

test.each(subjects.filter(({ task }) => /^\d/.test(task.key)))(
  'Play’s fault makes the diagram of $name take an arrow that a healthy run does not',
  async (subject) => {
    const healthy = await play(subject, false)
    const { arrows } = await play(subject, true)
    expect(arrows.filter((arrow) => !healthy.arrows.includes(arrow))).not.toEqual([])
  },
)

test.each(['4.1', '4.2'])('the thresholds of task %s fit the queue in Play', async (key) => {
  const { lab, run } = await play(subjects.find(({ task }) => task.key === key)!, true)
  expect(readProbe(lab, run, 'lost')).toBe(0)
})

const subjectOf = (name: string) => subjects.find((subject) => subject.name === name)!

test.each([
  ['rate-limiting/2.2', 'Your tokens'],
  ['rate-limiting/code', 'Calls'],
])('the main chart of %s shows the learner’s limiter', async (name, title) => {
  const { lab, scenario } = await play(subjectOf(name), false)
  expect(listFirstCharts(lab, scenario.params)[0]?.title).toBe(title)
})

test('Without does not explain a learner’s breaker by the built-in threshold', async () => {
  const { lab, run } = await play(subjectOf('circuit-breaker/1.1'), true)
  const params = { ...(run.params as object), failuresToOpen: 100 }
  expect(lab.play?.without.noGainReason?.(params as never, run.world)).toBe('')
})
