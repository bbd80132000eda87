import { labOf } from '../../../src/contract/derive.ts'
import { formatGuard } from '../../../src/contract/display/guard-text.ts'
import {
  findOverviewTab,
  findTabDiagram,
  isTabInactive,
  listViewTabs,
  type ViewTab,
} from '../../../src/contract/display/layout.ts'
import { listVisibleParts, type VisibleDiagram } from '../../../src/contract/display/visible-parts.ts'
import type { AnyLab } from '../../../src/contract/lab.ts'
import type { ParamValues } from '../../../src/contract/param.ts'
import { formatStepTitle, type Step } from '../../../src/contract/step.ts'
import { runWithinBudget } from '../../../src/experiment/resumable.ts'
import { describeStep } from '../../../src/explain/step.ts'
import { listStepParts, trackStepParts } from '../../../src/explain/step-parts.ts'
import type { Flow } from '../../../src/machine/flow.ts'
import type { Machine } from '../../../src/machine/machine.ts'
import type { SequenceDiagram } from '../../../src/machine/sequence-diagram.ts'
import { simulationSetup, toInterventions } from '../../../src/scenario/run.ts'
import type { Scenario } from '../../../src/scenario/scenario.ts'
import { UNBOUNDED } from '../../../src/sim/budget.ts'
import { SeekableRun } from '../../../src/sim/seekable-run.ts'
import type { Frame } from '../../../src/worker/protocol.ts'
import { Session } from '../../../src/worker/session.ts'
import { SEED, sampleSize } from '../../sample.ts'
import { findTextFaults } from '../captions/data.ts'
import { virtualTime } from '../play-session.ts'
import type { ContractRule } from '../rule.ts'
import { presetsOf } from '../running.ts'
import { findFalseComparisons } from './comparisons.ts'
import { ACTS_AT, linkTo, listGestureStories, listOptionStories, STORY_LENGTH } from './stories.ts'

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
export function* listSteps(named: AnyLab, scenario: Scenario, until: number, seen = new Map<string, number>()) {
  const lab = labOf(named, scenario.params)
  const run = new SeekableRun<unknown, unknown, unknown>(simulationSetup(lab, scenario), toInterventions(lab, scenario))
  const { simulation } = run
  run.seek({ time: until, event: MAX_EVENTS })
  const { lastEvent } = simulation.tally
  const wanted = listViews(lab, scenario.params).flatMap((diagram) =>
    [...listStepParts(lab, scenario.params, diagram).final].flatMap((part) => {
      const key = `${part} ${diagram.compact}`
      if (!(lastEvent[part]! > 0) || (seen.get(key) ?? 0) >= RUNS_PER_ARROW) return []
      seen.set(key, (seen.get(key) ?? 0) + 1)
      return [{ diagram, event: lastEvent[part]! }]
    }),
  )
  // One step tells all the arrows that its event takes in a diagram, and `arrows` has a step for each of several.
  const steps = new Map(wanted.map((each) => [`${each.event} ${each.diagram.key} ${each.diagram.compact}`, each]))
  for (const { diagram, event } of [...steps.values()].sort((a, b) => a.event - b.event)) {
    run.seek({ time: Infinity, event })
    const parts = trackStepParts(lab, simulation, diagram)(simulation)
    const tell = (arrowIndex?: number) => runWithinBudget(describeStep(lab, run, parts, UNBOUNDED, { arrowIndex }))
    const step = tell()
    const arrows = (step && tell(0)?.inEvent?.keys.map((_, index) => tell(index)!)) ?? []
    const { now, params, world } = simulation
    const shown = lab.diagrams.find(({ key }) => key === diagram.key)?.highlight(world, params as never, now)
    const isShared = shown?.population !== undefined
    if (step) yield { step, arrows, diagram, params: params as ParamValues, isShared }
  }
}

function listDrawnLabels(drawable: Machine | Flow | SequenceDiagram, compact: boolean): readonly string[] {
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

/** The presses of Next transition in one walk, and the runs in which each view is walked. */
const PRESSES = 5
const WALKS = sampleSize(1, 8)

/** Returns the diagram that a tab shows in a frame. */
function findShown(lab: AnyLab, tab: ViewTab, { highlight, params }: Frame): VisibleDiagram | undefined {
  const key = findTabDiagram(lab, tab, params, highlight)
  return key === undefined || isTabInactive(lab, tab.key, params)
    ? undefined
    : { key, compact: tab.kind === 'overview' }
}

function* findStopFaults(lab: AnyLab, tab: ViewTab, frame: Frame): Generator<string> {
  const { step, params, position, lastEvent } = frame
  const shown = findShown(lab, tab, frame) ?? findShown(lab, findOverviewTab(lab), frame)!
  const drawn = listVisibleParts(lab, params, shown)
  const named = step?.arrows.map(({ key }) => `${step.diagram}.${key}`) ?? []
  const hasFired = (name: string): boolean => lastEvent[lab.partRegistry.names.indexOf(name)] === position.event
  if (!named.some(hasFired)) yield 'the caption names no arrow that has just fired'
  for (const name of named) if (!drawn.includes(name)) yield `${name} is not drawn`
}

/** Presses Next transition from just after a run's first action, and then Previous transition as often. */
function* walk(lab: AnyLab, scenario: Scenario, tab: ViewTab): Generator<string> {
  const session = new Session([lab], () => 0)
  const open = (position: Frame['position']): Frame => session.handle({ id: 0, kind: 'open', scenario, position })
  let frame = open({ time: virtualTime(lab, ACTS_AT), event: Infinity })
  const faults: string[] = []
  const report = (fault: string): number =>
    faults.push(`${tab.label}: ${fault} in ${linkTo(lab, scenario, frame.position)}`)
  const readPlace = (): string => JSON.stringify([frame.position, frame.step?.inEvent?.index])
  /** Returns whether the press led to another event, or another of its arrows. */
  const press = (back: boolean): boolean => {
    const before = readPlace()
    frame = session.handle({ id: 0, kind: 'transition', back, diagram: findShown(lab, tab, frame), budget: Infinity })
    const hasMoved = readPlace() !== before
    if (hasMoved) for (const fault of findStopFaults(lab, tab, frame)) report(fault)
    else if (!frame.stop?.stays) report('the run stayed without saying so')
    return hasMoved
  }
  const stops: { readonly position: Frame['position']; readonly place: string }[] = []
  // A violated invariant pauses the run on the way, as a breakpoint does.
  while (stops.length < PRESSES && press(false) && frame.stop?.by !== 'violation')
    stops.push({ position: frame.position, place: readPlace() })
  if (frame.stop?.by === 'violation') return yield* faults
  for (const { place } of stops.toReversed().slice(1))
    if (!press(true) || readPlace() !== place) report('Previous transition did not undo Next transition')
  // A run that a link has opened knows no earlier presses.
  frame = open(stops.at(-1)?.position ?? frame.position)
  press(true)
  yield* faults
}

export const stepRules: readonly ContractRule[] = [
  {
    name: 'steps name their actor, drawn states and a reason that is true as printed',
    *violations({ lab }) {
      const seen = new Map<string, number>()
      const reported = new Set<string>()
      for (const { scenario, until } of listSteppedRuns(lab))
        for (const { step: whole, arrows, diagram, params, isShared } of listSteps(lab, scenario, until, seen))
          for (const step of [whole, ...arrows]) {
            const faults = [...findStepFaults(lab, step, diagram, params, isShared)]
            if (faults.length === 0 || reported.has(step.part)) continue
            reported.add(step.part)
            yield `${step.part}, “${formatStepTitle(step)}. ${step.reason}”: ` +
              `${faults.join('; ')} in ${linkTo(lab, scenario, step.position)}`
          }
    },
  },
  {
    name: 'stepping stops only where a drawn arrow fires, and Previous transition undoes Next transition',
    *violations({ lab }) {
      const stories = [...listGestureStories(lab), ...listOptionStories(lab)]
      const tabs = listViewTabs(lab).filter(({ key, kind }) => kind === 'overview' || key in lab.partRegistry.diagrams)
      for (const [index, tab] of tabs.entries())
        for (let round = 0; round < WALKS; round += 1) {
          const { scenario } = stories[(SEED + index + 7 * round) % stories.length]!
          const activating = isTabInactive(lab, tab.key, scenario.params) && lab.layout.inactive![tab.key]!.set
          yield* walk(lab, { ...scenario, params: { ...scenario.params, ...(activating as ParamValues) } }, tab)
        }
    },
  },
]
