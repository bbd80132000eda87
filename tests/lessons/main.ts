// Prints a lab's lesson with measured numbers, and what is wrong with it: npm run lesson -- <lab> [step] [--values]
import { parseArgs } from 'node:util'
import { formatMetrics } from '../../src/contract/display/metric-text.ts'
import { fillTemplate, formatProbes } from '../../src/contract/display/text.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { LessonStep, Turn } from '../../src/contract/lesson-step.ts'
import {
  fillResultText,
  findCorrectOptions,
  formatSettings,
  type PausePointResult,
} from '../../src/course/model/claim.ts'
import { buildScenario } from '../../src/course/model/scenario-spec.ts'
import { listStepMetrics } from '../../src/course/model/step-screen.ts'
import { reportStep } from '../../src/course/model/step-text.ts'
import { labIds, loadLab } from '../../src/labs/catalog.ts'
import { loadLesson } from './load.ts'
import { checkSetup } from './reported-run-rules.ts'
import { checkLessonStructure, checkStep, getPlaybackTime, labOfStep, runStep } from './step-rules.ts'
import { judgeMove, listTrialMoves } from './turn-rules.ts'

function* describeStep(lab: AnyLab, step: LessonStep, result: PausePointResult): Iterable<string> {
  const settings = formatSettings(lab, buildScenario(lab, step.scenario).params)
  yield fillTemplate(step.text, settings)
  if (step.prediction) {
    const correct = findCorrectOptions(step.prediction, result)
    yield `Predict: ${fillTemplate(step.prediction.question, settings)}`
    for (const [index, { label, feedback }] of step.prediction.options.entries()) {
      const mark = correct.includes(index) ? 'x' : ' '
      yield `  [${mark}] ${fillTemplate(label, settings)}: ${fillResultText(lab, feedback, result)}`
    }
  }
  const seconds = (getPlaybackTime(step, result) / 1000).toFixed(1)
  const report = reportStep(lab, step, {}, result)?.text
  if (step.turn) yield `Your turn: ${fillTemplate(step.turn.goal, settings)}`
  yield fillResultText(lab, `Result at {pause.time}, after ${seconds} s of playback: ${report}`, result)
  const baseline = result.against && formatProbes(lab.probes, result.against.probes)
  const shown = { ...lab, metrics: listStepMetrics(lab, step.screen) }
  for (const { label, probe, value, note } of formatMetrics(shown, result.here.params, result.here.probes))
    yield `  ${label}: ${value} ${note}${baseline ? ` (${baseline[probe]} ${step.baseline?.title})` : ''}`
  if (step.turn) yield* describeMoves(lab, step, step.turn)
}

/** Lists the verdict on each move that the tests try. */
function* describeMoves(lab: AnyLab, step: LessonStep, turn: Turn): Iterable<string> {
  for (const input of [
    turn.solution,
    ...turn.misses.map(({ example = {} }) => example),
    ...listTrialMoves(lab, step),
  ]) {
    const { report, result } = judgeMove(lab, step, input)
    yield `  ${JSON.stringify(input)} ${report.solved ? 'Goal met' : 'Not yet'}: ${report.text}`
    if (flags.values && input === turn.solution) yield* describeValues(result)
  }
}

function* describeValues({ here, against }: PausePointResult): Iterable<string> {
  for (const [prefix, readings] of [
    ['', here],
    ['against.', against],
  ] as const) {
    if (!readings) continue
    const counts = Object.entries(readings.counts).filter(([, count]) => count > 0)
    yield `${prefix}<probe>: ${Object.entries(readings.probes)
      .map(([name, value]) => `${name}=${Number(value.toFixed(3))}`)
      .join(' ')}`
    yield `${prefix}count.<part>: ${counts.map(([name, count]) => `${name}=${count}`).join(' ')}`
    yield `${prefix}<state>: ${readings.states.join(' ')}`
  }
}

function report(errors: Iterable<string>): void {
  for (const error of errors) {
    console.log(`   ERROR: ${error}`)
    process.exitCode = 1
  }
}

const { values: flags, positionals } = parseArgs({ allowPositionals: true, options: { values: { type: 'boolean' } } })
const [id = '', only] = positionals
const lab = await loadLab(id)
if (!lab) {
  console.error(`Name one of these labs: ${labIds.join(', ')}`)
  process.exit(2)
}
const lesson = await loadLesson(id)
if (only !== undefined && !lesson.steps.some(({ key }) => key === only)) {
  console.error(`The lesson has no step “${only}”. Its steps are: ${lesson.steps.map(({ key }) => key).join(', ')}`)
  process.exit(2)
}

console.log(`${lab.title}: ${lesson.goal}`)
report(checkLessonStructure(lab, lesson))
for (const [index, step] of lesson.steps.entries()) {
  if (only !== undefined && step.key !== only) continue
  console.log(`\n${index + 1}. ${step.title} (${step.key})`)
  const own = labOfStep(lab, step)
  const result = [...checkSetup(own, step)].length === 0 ? runStep(own, step) : undefined
  const lines = result ? [...describeStep(own, step, result), ...(flags.values ? describeValues(result) : [])] : []
  for (const line of lines) console.log(`   ${line}`)
  report(checkStep(lab, step))
}
