// Which figure holds the subject of a lesson's sentence.
import { specLabOf } from '../../../contract/derive.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { LessonStep, SlideFigure } from '../../../contract/lesson-step.ts'
import { buildScenario } from '../../../course/model/recipe.ts'
import { findStepDiagram, findStepPicture } from '../../../course/model/step-screen.ts'
import { TERM_MARK } from '../../../course/model/step-text.ts'

/** What a text points at: objects of the picture, and states or arrows of the diagram. */
export interface Subjects {
  readonly objects: readonly string[]
  readonly parts: readonly string[]
}

export function findMarkedSubjects(text: string): Subjects {
  const targets = [...text.matchAll(TERM_MARK)].map(([, , target = '']) => target)
  return {
    objects: targets.filter((target) => !target.includes('.')),
    parts: targets.filter((target) => target.includes('.')),
  }
}

/** Lists the figures that a step has. The first is its main one. */
export function listStepFigures(named: AnyLab, { baseline, scenario, screen }: LessonStep): readonly SlideFigure[] {
  const { params } = buildScenario(named, scenario)
  const lab = specLabOf(named, params)
  const hasPicture = findStepPicture(lab, screen) !== undefined
  const has: Readonly<Record<SlideFigure, boolean>> = {
    pair: hasPicture && baseline !== undefined && screen.compare !== undefined,
    picture: hasPicture,
    diagram: findStepDiagram(lab, screen, params) !== undefined,
    chart: screen.chart !== undefined,
  }
  return (Object.keys(has) as SlideFigure[]).filter((figure) => has[figure])
}

/** Whether a sentence comes before the step's run. Two runs are alike at their start, so one picture is enough then. */
type Stage = 'start' | 'run'

/** Returns the figure for one sentence of a step. */
export function chooseFigure(lab: AnyLab, step: LessonStep, stage: Stage, text: string): SlideFigure {
  const { objects, parts } = findMarkedSubjects(text)
  const isAboutDiagram = step.screen.aboutDiagram ?? step.stepThrough !== undefined
  const startsWithPart = [...text.matchAll(TERM_MARK)][0]?.[2]?.includes('.')
  const citesBaseline = text.includes('{against.')
  const wanted: readonly (SlideFigure | false | undefined)[] = [
    objects.includes('chart') && 'chart',
    // A sentence that marks several states or arrows explains the diagram, whichever figure shows the step's run.
    stage !== 'start' && parts.length < 2 && step.screen.slide,
    citesBaseline && 'pair',
    citesBaseline && 'chart',
    (parts.length === objects.length ? isAboutDiagram || startsWithPart : parts.length > objects.length) && 'diagram',
    stage === 'start' && 'picture',
  ]
  const figures = listStepFigures(lab, step)
  return [...wanted, ...figures].find((figure) => figure && figures.includes(figure)) || 'picture'
}
