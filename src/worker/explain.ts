import type { Millis } from '../base/units.ts'
import type { CodeCall } from '../contract/check.ts'
import {
  formatGuard,
  formatParams,
  markerLabel,
  partMessage,
  partTextFor,
  valuesByName,
} from '../contract/display/text.ts'
import type { AnyLab, DecisionEvidence } from '../contract/lab.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { formatCall, formatCodeValue } from '../course/check/call-text.ts'
import { createRunState } from '../experiment/run-state.ts'
import type { PartText, Tone } from '../machine/part.ts'
import type { Budget } from '../sim/budget.ts'
import type { ModelNote, Observer } from '../sim/model.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { Timeline } from '../sim/timeline.ts'
import type { CausalChainEntry, WhyExplanation } from './protocol.ts'
import { isUnlogged } from './unlogged.ts'

/** Number of preceding events that are replayed to find an event's causes. */
const LOOKBACK_EVENTS = 50_000
/** Causal chains longer than this have their repeated entries collapsed. */
const MAX_LINKS = 9

interface JournalEntry {
  readonly number: number
  readonly time: Millis
  readonly cause: number
  readonly event: unknown
  /** The index of the act, or −1 for an ordinary event. */
  readonly act: number
  readonly because: number[]
  /** The calls in which a user's class decided something. */
  readonly decisions: CodeCall[]
  readonly parts: { readonly part: number; readonly numbers: readonly number[] }[]
}

/** Records every replayed event and its causes. */
class Journal implements Observer<unknown> {
  readonly events = new Map<number, JournalEntry>()
  readonly #simulation: Simulation<unknown, unknown, unknown>
  #now: JournalEntry | undefined
  #acted: number

  constructor(simulation: Simulation<unknown, unknown, unknown>) {
    this.#simulation = simulation
    this.#acted = simulation.acted
  }

  handling(number: number, time: Millis, cause: number, event: unknown): void {
    const acting = this.#simulation.acted > this.#acted
    this.#acted = this.#simulation.acted
    const act = acting ? this.#acted - 1 : -1
    this.#now = { number, time, cause, event, act, because: [], decisions: [], parts: [] }
    this.events.set(number, this.#now)
  }

  onPart(part: number, a: number, b: number, c: number, d: number): void {
    this.#now?.parts.push({ part, numbers: [a, b, c, d] })
  }

  onNote(note: ModelNote): void {
    // The sandbox passes only plain data.
    if (note.kind === 'call' && note.isDecision)
      this.#now?.decisions.push({ ...note, ...this.#simulation.position } as CodeCall)
  }

  because(number: number): void {
    this.#now?.because.push(number)
  }
}

const kindOf = (event: unknown): unknown => (event as { readonly type?: unknown } | undefined)?.type

/**
 * Collects an event's transitive causes: those that it declares, and the event that scheduled it. Earlier ticks of the
 * same periodic timer are skipped.
 */
function ancestors(from: JournalEntry, journal: Journal, actEvents: readonly number[]): Set<number> {
  const found = new Set<number>([from.number])
  const open = [from]
  for (let next = open.pop(); next; next = open.pop()) {
    const scheduler = journal.events.get(next.cause)
    const causes = [...next.because]
    if (scheduler && kindOf(scheduler.event) !== kindOf(next.event)) causes.push(next.cause)
    for (const cause of causes) {
      if (found.has(cause)) continue
      const entry = journal.events.get(cause)
      if (entry || actEvents.includes(cause)) found.add(cause)
      // When several failures add up, trace only the first one back to its origin.
      const counts = next === from && next.because.indexOf(cause) > 0
      if (entry && !counts) open.push(entry)
    }
  }
  return found
}

export { createRunState }

type Run = Timeline<unknown, unknown, unknown>

/** Selects the occurrence of a transition to explain. Without `event`, it is the latest one. */
export interface WhyQuery {
  readonly part: string
  readonly event?: number | undefined
}

/**
 * Explains an occurrence of a part with its guard, evidence and causes. Replay can be slow, so it yields its progress
 * from 0 to 1 whenever the budget expires.
 */
export function* explainPart(
  lab: AnyLab,
  run: Run,
  acts: readonly PlannedAct[],
  actEvents: readonly number[],
  { part: name, event: asked }: WhyQuery,
  budget: Budget,
): Generator<number, WhyExplanation> {
  const part = lab.partRegistry.names.indexOf(name)
  const event = asked ?? run.simulation.tally.lastEvent[part] ?? 0
  if (part < 0 || event === 0) return { part: name }
  const replay = run.replay(Math.max(0, event - LOOKBACK_EVENTS))
  const from = replay.number
  const reach = function* (to: number): Generator<number> {
    while (replay.advance({ time: Infinity, event: to }, budget) === 'behind') {
      yield (replay.number - from) / (event - from)
    }
  }
  yield* reach(event - LOOKBACK_EVENTS)
  const journal = new Journal(replay)
  replay.observer = journal
  yield* reach(event)
  const entry = journal.events.get(event)
  const taken = entry?.parts.findLast((occurrence) => occurrence.part === part)
  if (!entry || !taken) return { part: name }
  const text = lab.partRegistry.texts[part] as PartText
  const evidence: DecisionEvidence | undefined = lab.evidence?.(part, createRunState(lab, replay) as never)
  const rule = formatGuard(lab, text, taken.numbers, replay.params as never)
  return {
    part: name,
    taken: {
      position: { time: entry.time, event },
      numbers: valuesByName(text, taken.numbers, 0),
      ...(rule ? { rule } : {}),
      ...(evidence ? { evidence } : {}),
      chain: chainOf(lab, journal, entry, evidence, acts, actEvents, replay.params as never),
      followUpStats: lab.followUpStats?.(part, createRunState(lab, run.simulation) as never) ?? [],
    },
  }
}

function chainOf(
  lab: AnyLab,
  journal: Journal,
  target: JournalEntry,
  evidence: DecisionEvidence | undefined,
  acts: readonly PlannedAct[],
  actEvents: readonly number[],
  params: Parameters<typeof markerLabel>[2],
): CausalChainEntry[] {
  const numbers = ancestors(target, journal, actEvents)
  const failed = (evidence?.items ?? []).filter((item) => item.tone === 'failed' || item.tone === 'caution')
  failed.forEach(({ event }, i) => {
    const entry = journal.events.get(event)
    if (!entry) return
    if (i > 0) numbers.add(event)
    else for (const number of ancestors(entry, journal, actEvents)) numbers.add(number)
  })
  const links = [...numbers]
    .sort((a, b) => a - b)
    .flatMap((number): CausalChainEntry[] => {
      const entry = journal.events.get(number)
      const act = entry ? entry.act : actEvents.indexOf(number)
      const planned = acts[act]
      if (planned) {
        return [{ time: planned.at, event: number, act: true, tone: 'plain', text: markerLabel(lab, planned, params) }]
      }
      return entry ? describeWithDecisions(lab, entry, params) : []
    })
  return collapseRepeats(links)
}

/** A project has no diagram of its own, so its calls follow their event, or precede what the event only resulted in. */
function describeWithDecisions(
  lab: AnyLab,
  entry: JournalEntry,
  params: Parameters<typeof markerLabel>[2],
): CausalChainEntry[] {
  const cause = describeCause(lab, entry, params)
  if (!lab.project) return cause
  const calls = entry.decisions.map(
    (call): CausalChainEntry => ({
      time: call.time,
      event: call.event,
      act: false,
      tone: 'plain',
      text: `${formatCall(call)} returned ${formatCodeValue(call.result)}`,
    }),
  )
  return lab.describeEvent(entry.event as never) === undefined ? [...calls, ...cause] : [...cause, ...calls]
}

/** Describes an event in a causal chain, with the log message of the part that it triggered as a note. */
function describeCause(
  lab: AnyLab,
  entry: JournalEntry,
  params: Parameters<typeof markerLabel>[2],
): CausalChainEntry[] {
  const parts = entry.parts.filter(({ part }) => !isUnlogged(lab, part, params))
  const logged = parts.findLast(
    ({ part }) => !(lab.partRegistry.texts[part] as PartText).quiet && lab.partRegistry.texts[part]?.message,
  )
  const note =
    logged && partMessage(partTextFor(lab, logged.part, params), logged.numbers, formatParams(lab.params, params))
  const toned = parts.findLast(({ part }) => lab.partRegistry.texts[part]?.tone)
  const tone: Tone = (toned && lab.partRegistry.texts[toned.part]?.tone) ?? 'plain'
  const text = lab.describeEvent(entry.event as never) ?? note
  if (text === undefined) return []
  const link = { time: entry.time, event: entry.number, act: false, tone, text }
  return [note === undefined || note === text ? link : { ...link, note }]
}

const shape = (cause: CausalChainEntry): string => (cause.act ? 'act' : cause.text.replace(/[\d.,]+/g, '#'))

/** Shortens a chain by collapsing consecutive entries that differ only in their numbers. */
function collapseRepeats(links: readonly CausalChainEntry[]): CausalChainEntry[] {
  if (links.length <= MAX_LINKS) return [...links]
  const result: CausalChainEntry[] = []
  for (let i = 0; i < links.length; ) {
    let end = i + 1
    while (end < links.length && shape(links[end] as CausalChainEntry) === shape(links[i] as CausalChainEntry)) end += 1
    const run = links.slice(i, end)
    const first = run[0] as CausalChainEntry
    if (run.length < 3) result.push(...run)
    else
      result.push(
        first,
        { ...(run[1] as CausalChainEntry), text: `${run.length - 2} more like it` },
        run.at(-1) as CausalChainEntry,
      )
    i = end
  }
  return result.length <= MAX_LINKS * 2 ? result : [...result.slice(0, 3), ...result.slice(-(MAX_LINKS * 2 - 3))]
}
