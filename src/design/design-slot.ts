import type { Millis } from '../base/units.ts'
import type { Probe } from '../contract/chart.ts'
import {
  DESIGN,
  type DesignCheck,
  type DesignExercises,
  type DesignSlot,
  type DesignTerm,
  DIFFERS,
  type Diagnostic,
} from '../contract/design/design-slot.ts'
import type { AnyLab } from '../contract/lab.ts'
import { isCode, type Params, type ParamValues } from '../contract/param.ts'
import { createPartRegistry } from '../machine/part.ts'
import type { SimContext } from '../sim/model.ts'
import { type CauseDeclaration, findMainCause } from './causes.ts'
import { CODE_STREAM, restoreProgram, saveProgram } from './code/instance.ts'
import { createCodeSlot } from './code/loader.ts'
import type { ProgramImage } from './code/program.ts'
import { DECISION_EVENT, type Design } from './design.ts'
import { DiagnosticCollector } from './diagnostics.ts'
import {
  arrowKey,
  createViolationMachine,
  designToFlow,
  designToMachine,
  referenceComparison,
  toPortableMermaid,
} from './drawing.ts'
import type { DesignDriver, DesignTimer, HasDesignSlot } from './driver.ts'
import { withoutControls } from './hidden-controls.ts'
import { memoizeByText } from './memoize.ts'
import { findSlotDirective, splitSourceLines } from './outline.ts'
import { createPresenters } from './presenters.ts'

/** Declares a design slot: a built-in mechanism that the user can replace with a diagram. */
export interface DesignSlotDeclaration<World extends HasDesignSlot, Values> extends DesignExercises {
  readonly driver: DesignDriver<World, Values>
  readonly about: string
  readonly replaces: string
  /** True if the replaced mechanism keeps running beside a design. Its log entries then say whose they are. */
  readonly keepsReference?: boolean
  readonly actTargets?: DesignSlot<AnyLab>['actTargets']
  readonly needs?: Partial<Values>
  /** Keys of other diagrams, views and charts that show engine internals. They are hidden while a design runs. */
  readonly hides: readonly string[]
  /** Keys of engine-specific invariants to skip. All others must hold under any design. */
  readonly unchecked: readonly string[]
  /** Probes that are added or overridden while a design runs. */
  readonly probes: Readonly<Record<string, Probe<Params, World>>>
  /** The kinds of harm that explain a missed goal, by the key that the lab passes to `driver.blame`. */
  readonly causes?: Readonly<Record<string, CauseDeclaration>>
  /** The actions and run length used to search for a difference from the reference. */
  readonly search: { readonly acts: readonly string[]; readonly until: Millis }
  /**
   * Log message for `recordViolation`. If set, the lab's searches target this violation instead of their usual part.
   */
  readonly violation?: string
  /** Called when a timeout or a setting change fires a transition between lab events. */
  moved?(world: World, ctx: SimContext<Values, unknown>, member: number): void
  /** Other lab properties to override while a design runs. */
  readonly changes?: Partial<AnyLab>
}

type AnyDesignSlot = DesignSlotDeclaration<HasDesignSlot, unknown>
type AnyDriver = AnyDesignSlot['driver']

/** Builds Mermaid state diagram source from its lines. */
export const stateDiagram = (...lines: readonly string[]): string => ['stateDiagram-v2', ...lines].join('\n  ')

/** Adds design slots to a lab. A run uses at most one, and runs without a design are unaffected. */
export function withDesignSlot<Lab extends AnyLab, World extends HasDesignSlot, Values>(
  plain: Lab,
  ...declarations: readonly DesignSlotDeclaration<World, Values>[]
): Lab {
  // Safe because a slot only receives the worlds and parameters of its own lab.
  const declared = declarations as unknown as readonly AnyDesignSlot[]
  const components = declared.map(({ driver }) => driver.adapter.component)
  const codeIndex = declared.findIndex(({ driver }) => driver.adapter.code)
  const indexFor = (text: string): number =>
    Math.max(0, isCode(text) ? codeIndex : components.indexOf(findSlotDirective(text)?.text ?? ''))
  const install = memoizeByText((text): AnyLab => {
    const index = indexFor(text)
    const { design } = declared[index]!.driver.read(text)
    return design ? installDesign({ ...lab, designSlot: designSlots[index]! }, declared[index]!, design, text) : lab
  })
  const designSlots: readonly DesignSlot<AnyLab>[] = declared.map(
    ({ about, actTargets = {}, causes = {}, driver, empty, exercise, needs = {}, reference, replaces, tasks }) => ({
      about,
      actTargets,
      empty,
      install,
      needs,
      reference,
      replaces,
      tasks,
      ...(exercise && { exercise }),
      ...(driver.adapter.code && { code: createCodeSlot(driver.adapter.code.className) }),
      title: `Your ${driver.adapter.component}`,
      question: Object.keys(driver.adapter.events)[DECISION_EVENT]!,
      words: listTerms(driver),
      wording: driver.adapter.wording,
      all: () => designSlots,
      selectedBy: (text) => designSlots[indexFor(text)]!,
      findCause(world, missed) {
        const { designSlot } = world as HasDesignSlot
        if (!designSlot) return undefined
        const { design, diagnostics } = driver.read(designSlot.text)
        const cause = findMainCause(design!, causes, designSlot.blamed, missed, driver.adapter.wording)
        const fault = diagnostics.find(({ variable }) => variable)
        return cause && fault ? { ...cause, text: `${fault.message} ${cause.text}` } : cause
      },
      findLoop: (world) => (world as HasDesignSlot).designSlot?.loop,
      review: (text) => review(declared[indexFor(text)]!.driver, text, suggestSlotDirective(declared, text)),
    }),
  )
  const lab: Lab = { ...plain, designSlot: designSlots[0] }
  return lab
}

function listTerms({ adapter: { answers, events, phrases }, scope }: AnyDriver): readonly DesignTerm[] {
  const aliasOf = (rule: string): string | undefined => {
    const [trigger, action = ''] = rule.split(' / ')
    const alias = answers[action]?.alias
    return alias && `${trigger} / ${alias}`
  }
  return [
    ...Object.entries(events).map(([text, { description }]): DesignTerm => ({ kind: 'event', text, description })),
    ...Object.entries(answers).map(
      ([text, { alias, description, unit }]): DesignTerm => ({
        kind: 'answer',
        text,
        alias,
        description,
        unit,
      }),
    ),
    ...[...new Set(scope.values())].map(
      ({ kind, name, description, unit }): DesignTerm => ({
        kind: kind === 'slider' ? kind : 'reading',
        text: name,
        description,
        unit,
      }),
    ),
    ...Object.entries(phrases).map(
      ([text, [description = '']]): DesignTerm => ({ kind: 'phrase', text, alias: aliasOf(text), description }),
    ),
  ]
}

/** Suggests a `%% seat` directive if another slot parses the source with fewer errors than the default one. */
function suggestSlotDirective([first, ...others]: readonly AnyDesignSlot[], text: string): readonly Diagnostic[] {
  const countErrors = ({ driver }: AnyDesignSlot): number =>
    driver.read(text).diagnostics.filter(({ severity }) => severity !== 'note').length
  const intended =
    isCode(text) || findSlotDirective(text)
      ? undefined
      : others.find((other) => countErrors(other) < countErrors(first!))?.driver.adapter.component
  if (intended === undefined) return []
  const diagnostics = new DiagnosticCollector(text)
  const message = `This design uses the vocabulary of the ${intended}, but it runs as the ${first!.driver.adapter.component}.`
  diagnostics.addMissingLine('note', splitSourceLines(text)[0]!.line, message, `%% seat: ${intended}`)
  return diagnostics.all
}

function review(driver: AnyDriver, text: string, before: readonly Diagnostic[]): DesignCheck {
  const { design, diagnostics, parts } = driver.read(text)
  const lines = Object.fromEntries(design?.arrows.map((arrow) => [`${DESIGN}.${arrowKey(arrow)}`, arrow.line]) ?? [])
  return { diagnostics: [...before, ...diagnostics], parts, lines, runs: design !== undefined }
}

const isTimer = (event: { readonly type?: string }): event is DesignTimer => event.type === 'designTimer'

/** Returns the label of the first mechanism setting that has another value in `after`. */
const findChangedSetting = (params: Params, before: ParamValues, after: ParamValues): string | undefined =>
  Object.entries(params).find(([name, { group }]) => group === 'mechanism' && before[name] !== after[name])?.[1].label

function wrapModel({ partRegistry, model, params }: AnyLab, declared: AnyDesignSlot, text: string): AnyLab['model'] {
  const { driver } = declared
  const wake = (world: HasDesignSlot, ctx: SimContext<unknown, unknown>, member: number): void => {
    if (driver.wake(world, ctx, member)) declared.moved?.(world, ctx, member)
  }
  const binding = isCode(text) ? driver.adapter.code : undefined
  return {
    streams: binding ? [...model.streams, CODE_STREAM] : model.streams,
    ...(binding && {
      external: {
        save: (world: HasDesignSlot) => saveProgram(world.designSlot!.code!),
        restore: (world: HasDesignSlot, saved: unknown) =>
          restoreProgram(world.designSlot!.code!, binding.className, saved as ProgramImage | undefined),
      },
    }),
    start(ctx) {
      const world: HasDesignSlot = model.start(ctx)
      driver.start(world, ctx, text, partRegistry.names.length)
      return world
    },
    handle(world: HasDesignSlot, event: object, ctx) {
      if (isTimer(event)) wake(world, ctx, event.member)
      else model.handle(world, event, ctx)
    },
    changed(world: HasDesignSlot, before, ctx) {
      const { code } = world.designSlot!
      const label = findChangedSetting(params, before, ctx.params)
      if (code && label !== undefined) code.change = { label, time: ctx.now }
      model.changed?.(world, before, ctx)
      for (const member of world.designSlot!.instances.keys()) wake(world, ctx, member)
    },
  }
}

function invariantsOf({ invariants }: AnyLab, { unchecked }: AnyDesignSlot): AnyLab['invariants'] {
  const off = { holds: () => undefined, unchecked: 'your design replaces the built-in mechanism' }
  return [
    {
      key: 'settles',
      label: 'Your design has no infinite loop',
      holds: ({ designSlot }: HasDesignSlot) => !designSlot?.loop,
    },
    ...invariants.map((invariant) => (unchecked.includes(invariant.key) ? { ...invariant, ...off } : invariant)),
  ]
}

function labelReference(
  { keepsReference, replaces }: AnyDesignSlot,
  registry: AnyLab['partRegistry'],
): AnyLab['partRegistry'] {
  if (!keepsReference) return registry
  const texts = registry.texts.map((part, index) =>
    part.message && registry.names[index]!.startsWith(`${replaces}.`)
      ? { ...part, message: `Reference: ${part.message}` }
      : part,
  )
  return { ...registry, texts }
}

const createExporter = (label: string, text: string, design: Design) =>
  ({ key: DESIGN, label, language: 'mermaid', text: () => toPortableMermaid(text, design) }) as const

/** Returns the lab with the design as its main diagram. The design's parts are numbered after the lab's. */
function installDesign(lab: AnyLab, declared: AnyDesignSlot, design: Design, text: string): AnyLab {
  const { changes, driver, hides, probes, replaces, search, violation } = declared
  const diagram = design.flowchart
    ? designToFlow(design, driver.adapter, driver.read(text).parts?.nodes ?? [])
    : designToMachine(design, driver.adapter)
  const presenters = createPresenters(driver, design, isCode(text))
  const shown = ({ key }: { readonly key: string }): boolean => key !== replaces && !hides.includes(key)
  const isOwn = (part: number): boolean => part < lab.partRegistry.names.length
  const difference = {
    key: DESIGN,
    title: 'Find a difference from the reference',
    text: 'Searches for a short run in which your design and the reference make different decisions.',
    part: DIFFERS,
    ...search,
    maxActs: 4,
    runs: 100,
    varies: {},
    finds: {},
    findsNone: {},
  }
  return {
    ...lab,
    model: wrapModel(lab, declared, text),
    partRegistry: labelReference(
      declared,
      createPartRegistry({
        ...lab.partRegistry.diagrams,
        beside: referenceComparison,
        [DESIGN]: diagram,
        ...(violation && { violation: createViolationMachine(violation) }),
      }),
    ),
    params: withoutControls(lab.params, Object.keys(declared.needs ?? {})),
    main: DESIGN,
    diagrams: [{ key: DESIGN, tab: diagram.title, highlight: presenters.highlight }, ...lab.diagrams.filter(shown)],
    views: [...(lab.views ?? []).filter(shown), { key: DESIGN, tab: diagram.title, read: presenters.read }],
    maps: lab.maps?.filter(shown) ?? [],
    charts: lab.charts.filter(shown),
    probes: { ...lab.probes, ...probes },
    caption: presenters.caption,
    evidence: (part, runState) => (isOwn(part) ? lab.evidence?.(part, runState) : undefined),
    followUpStats: (part, runState) => (isOwn(part) && lab.followUpStats?.(part, runState)) || [],
    invariants: invariantsOf(lab, declared),
    searches: [
      difference,
      ...(lab.searches ?? []).map((item) => (violation ? { ...item, part: 'violation.caused' } : item)),
    ],
    warnings: [],
    exporters: isCode(text) ? lab.exporters : [createExporter(diagram.title, text, design), ...lab.exporters],
    describeEvent: (event: object) => (isTimer(event) ? 'A timer in your design expired' : lab.describeEvent(event)),
    ...changes,
  }
}
