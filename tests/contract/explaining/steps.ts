import { isTabInactive, listViewTabs } from '../../../src/contract/display/layout.ts'
import { formatGuard } from '../../../src/contract/display/text.ts'
import type { VisibleDiagram } from '../../../src/contract/display/visible-parts.ts'
import type { AnyLab } from '../../../src/contract/lab.ts'
import type { ParamValues } from '../../../src/contract/param.ts'
import { formatStepTitle, type Step } from '../../../src/contract/step.ts'
import { listStepParts } from '../../../src/explain/step-parts.ts'
import type { Flow } from '../../../src/machine/flow.ts'
import type { Machine } from '../../../src/machine/machine.ts'
import type { Sequence } from '../../../src/machine/sequence.ts'
import type { Scenario } from '../../../src/scenario/scenario.ts'
import { Session } from '../../../src/worker/session.ts'
import { sampleSize } from '../../sample.ts'
import { findTextFaults } from '../captions/figures.ts'
import { virtualTime } from '../play-session.ts'
import type { ContractRule } from '../rule.ts'
import { presetsOf, startRun } from '../running.ts'
import { findFalseComparisons } from './comparisons.ts'
import { linkTo, listGestureStories, listOptionStories, STORY_LENGTH } from './stories.ts'

const MAX_EVENTS = 15_000
/** Each arrow is checked in this many runs. */
const RUNS_PER_ARROW = sampleSize(1, 3)

/** The Overview's diagram, and every diagram that has a tab. */
const listViews = (lab: AnyLab, params: ParamValues): readonly VisibleDiagram[] => [
  { key: lab.layout.overviewDiagram(params as never), compact: true },
  ...listViewTabs(lab)
    .filter(({ key, kind }) => kind === 'diagram' && !isTabInactive(lab, key, params))
    .map(({ key }) => ({ key, compact: false })),
]

/** Returns a step of each arrow that occurs in a run, unless `seen` has counted it often enough. */
export function* listSteps(lab: AnyLab, scenario: Scenario, until: number, seen = new Map<string, number>()) {
  const run = startRun(lab, scenario)
  const latest = new Map<number, number>()
  run.observer = { onPart: (part) => void latest.set(part, run.number) }
  run.advance({ time: until, event: MAX_EVENTS })
  const wanted = listViews(lab, scenario.params).flatMap((diagram) =>
    [...listStepParts(lab, scenario.params, diagram).final].flatMap((part) => {
      const key = `${part} ${diagram.compact}`
      if (!latest.has(part) || (seen.get(key) ?? 0) >= RUNS_PER_ARROW) return []
      seen.set(key, (seen.get(key) ?? 0) + 1)
      return [{ diagram, event: latest.get(part)! }]
    }),
  )
  if (wanted.length === 0) return
  const session = new Session([lab], () => 0)
  session.handle({ id: 0, kind: 'open', scenario })
  // One step tells all the arrows that its event takes in a diagram.
  const steps = new Map(wanted.map((each) => [`${each.event} ${each.diagram.key} ${each.diagram.compact}`, each]))
  for (const { diagram, event } of [...steps.values()].sort((a, b) => a.event - b.event)) {
    session.handle({ id: 0, kind: 'go', to: { time: Infinity, event }, jump: true, budget: Infinity })
    const { step, params, highlight } = session.handle({ id: 0, kind: 'step', diagram })
    if (step) yield { step, diagram, params, isShared: highlight[diagram.key]?.population !== undefined }
  }
}

function listDrawnLabels(drawable: Machine | Flow | Sequence, compact: boolean): readonly string[] {
  const labels =
    drawable.kind === 'machine'
      ? Object.values(drawable.states).flatMap((state) => [state, ...(compact ? [] : Object.values(state.inner ?? {}))])
      : Object.values(drawable.kind === 'flow' ? drawable.nodes : drawable.participants)
  return labels.map(({ label }) => label.replace(/<br\s*\/?>|\n/g, ' '))
}

function* findStepFaults(lab: AnyLab, step: Step, { compact }: VisibleDiagram, params: ParamValues, isShared: boolean) {
  const drawn = listDrawnLabels(lab.partRegistry.diagrams[step.diagram], compact)
  const text = lab.partRegistry.texts[lab.partRegistry.names.indexOf(step.part)]!
  for (const state of step.states) if (!drawn.some((label) => label.startsWith(state))) yield `“${state}” is not drawn`
  if (step.outcome?.toLowerCase().includes(step.states[0]!.toLowerCase()) === false)
    yield 'its outcome does not name the drawn node'
  if (isShared && step.actor === undefined) yield 'it names no actor'
  if (step.reason.includes(text.description)) yield 'its reason is the arrow’s general description'
  if (/[<>≤≥≠]/.test(step.reason)) yield 'its reason is a formula, not a sentence'
  yield* findTextFaults(`${formatStepTitle(step)}. ${step.reason}`)
  yield* findFalseComparisons(step.reason)
  yield* findFalseComparisons(formatGuard(lab, text, step.numbers, params)?.numbers ?? '')
}

/** The runs whose steps are checked, and how long each lasts. */
export const listSteppedRuns = (lab: AnyLab) => [
  ...[...listGestureStories(lab), ...listOptionStories(lab)].map(({ scenario }) => ({
    scenario,
    until: virtualTime(lab, STORY_LENGTH),
  })),
  ...presetsOf(lab).map(({ scenario }) => ({ scenario, until: Infinity })),
]

export const stepRules: readonly ContractRule[] = [
  {
    name: 'steps name their actor, drawn states and a reason that is true as printed',
    *violations({ lab }) {
      const seen = new Map<string, number>()
      const reported = new Set<string>()
      for (const { scenario, until } of listSteppedRuns(lab))
        for (const { step, diagram, params, isShared } of listSteps(lab, scenario, until, seen)) {
          const faults = [...findStepFaults(lab, step, diagram, params, isShared)]
          if (faults.length === 0 || reported.has(step.part)) continue
          reported.add(step.part)
          yield `${step.part}, “${formatStepTitle(step)}. ${step.reason}”: ` +
            `${faults.join('; ')} in ${linkTo(lab, scenario, step.position)}`
        }
    },
  },
]
