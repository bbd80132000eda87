import { expect, test } from 'vitest'
import {
  type ExampleRun,
  type ExampleRunKey,
  exampleRuns,
  reflectionQuestions,
} from '../../../../../src/app/features/course/notebook/reflection/questions.ts'
import { readAllProbes } from '../../../../../src/experiment/condition.ts'
import { loadLab } from '../../../../../src/labs/catalog.ts'
import { simulationSetup, toInterventions } from '../../../../../src/scenario/run.ts'
import { labIdInLink, readLink } from '../../../../../src/scenario/sharing/codec.ts'
import { Simulation } from '../../../../../src/sim/simulation.ts'

/** Times in seconds at which probes are read, besides the end of a run. */
const STOPS = [6, 11, 26, 600, 2100, 2400] as const

/** Reads a probe at one of the sample times, or at the end. */
type Read = (probe: string, second?: (typeof STOPS)[number]) => number
type Figures = (read: Read) => readonly (readonly [measured: number, least: number, most: number])[]

const lastTwentyMinutes =
  (fast: readonly [number, number], hours: readonly [number, number]): Figures =>
  (read) => {
    const inTime = read('fastShare') * read('arrived') - read('fastShare', 2400) * read('arrived', 2400)
    return [
      [inTime / (read('arrived') - read('arrived', 2400)), ...fast],
      [read('instanceHours') - read('instanceHours', 2400), ...hours],
    ]
  }

/** The figures that each example's result claims, as ranges. */
const figures: Readonly<Record<ExampleRunKey, Figures>> = {
  late: (read) => [
    [read('missing'), 2050, 2150],
    [read('swing'), 120, 120],
    [read('beyond'), 80, 80],
  ],
  prompt: (read) => [
    [read('missing'), 0, 30],
    [read('swing'), 0, 1],
  ],
  pause: (read) => [[read('conflicts'), 1, 1]],
  fenced: (read) => [
    [read('conflicts'), 0, 0],
    [read('rejected'), 1, 1],
  ],
  tickets: (read) => [[read('merge'), 90, 120]],
  shared: (read) => [
    [(read('served', 26) - read('served', 6)) / (read('requests', 26) - read('requests', 6)), 0.1, 0.2],
    [(read('served') - read('served', 26)) / (read('requests') - read('requests', 26)), 0.5, 0.65],
  ],
  forgetful: (read) => [
    [read('wrongAck'), 3, 7],
    [read('wrongPull') + read('wrongWatch'), 0, 0],
  ],
  'go-on': (read) => [
    [read('served'), 0.945, 0.955],
    [read('over'), 1000, 1500],
  ],
  safe: (read) => [
    [read('served'), 0.91, 0.93],
    [read('over'), 0, 0],
  ],
  stop: (read) => [
    [read('served'), 0.87, 0.89],
    [read('over'), 0, 0],
  ],
  react: lastTwentyMinutes([0.88, 0.9], [3.35, 3.45]),
  foresee: lastTwentyMinutes([0.995, 1.001], [2.85, 2.95]),
  surprise: lastTwentyMinutes([0.51, 0.525], [3.75, 3.85]),
  both: lastTwentyMinutes([0.565, 0.58], [5.45, 5.55]),
  // The load rises at 5 s, which the user sees at 11 s.
  blind: (read) => [
    [read('missed', 6), -2, 2],
    [read('missed', 11), 18, 22],
  ],
  lag: (read) => [
    [read('actions', 600), 3, 3],
    [read('actions') - 3, 26, 30],
    [read('actions') - read('actions', 2100), 1, 10],
  ],
  content: (read) => [[1 - read('served'), 0.16, 0.18]],
}

test.each(Object.keys(exampleRuns) as ExampleRunKey[])(
  '%s opens without a notice and shows its result with three seeds',
  async (key) => {
    const { link, until, chart }: ExampleRun = exampleRuns[key]
    const lab = (await loadLab(labIdInLink(link) ?? ''))!
    const opened = readLink(link, [lab])
    if (opened.kind !== 'lab') throw new Error(`${link} is no link to a lab`)
    expect(opened.notices).toEqual([])
    if (chart) expect(lab.charts.map((one) => one.key)).toContain(chart)
    const { scenario } = opened.shared
    for (const seed of [scenario.seed, scenario.seed + 1, scenario.seed + 2]) {
      const run = new Simulation(simulationSetup(lab, { ...scenario, seed }))
      run.plan(toInterventions(lab, scenario))
      const times = [...STOPS.map((second) => second * 1000).filter((time) => time < until), until]
      const readings = times.map((time) => {
        run.advance({ time, event: Infinity })
        return readAllProbes(lab, run)
      })
      const read: Read = (probe, second) => readings[times.indexOf(second ? second * 1000 : until)]?.[probe] ?? NaN
      for (const [measured, min, max] of figures[key](read)) {
        expect(measured).toBeGreaterThanOrEqual(min)
        expect(measured).toBeLessThanOrEqual(max)
      }
    }
  },
)

test('every run belongs to one question, and every takeaway cites a run of its question', () => {
  expect(reflectionQuestions.flatMap(({ runs }) => runs)).toEqual(Object.keys(exampleRuns))
  for (const { runs, takeaways } of reflectionQuestions) for (const [, run] of takeaways) expect(runs).toContain(run)
})
