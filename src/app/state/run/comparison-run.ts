// Runs the comparison that the session shows, and keeps `useComparison` up to date. Whatever draws two runs imports this.
import { rememberLast } from '../../../base/remember.ts'
import type { Millis } from '../../../base/units.ts'
import type { LabComparison } from '../../../contract/comparison.ts'
import { toCompared } from '../../../contract/display/comparison-table.ts'
import { findChartedGain } from '../../../contract/display/comparison-text.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { RunOutcome } from '../../../contract/without.ts'
import { loadComparison } from '../../../labs/comparison-catalog.ts'
import { describeUnfinished, explainComparison } from '../../../scenario/comparison.ts'
import { type ResolvedRun, resolveOtherRun } from '../../../scenario/other-run.ts'
import type { OtherRun, Scenario } from '../../../scenario/scenario.ts'
import { withVersus } from '../../../scenario/variation.ts'
import type { Frame } from '../../../worker/protocol.ts'
import { createRetryActions } from '../page/history.ts'
import { NO_COMPARISON } from '../session/comparison.ts'
import { useComparison, useOtherRun } from '../session/other-run.ts'
import { type Session, showNotice, useSession } from '../session/session.ts'
import { compare, selectEnding, selectOverrides, selectShownComparison } from './compare.ts'
import { measureFigures } from './figures.ts'
import { claimOtherRun } from './other-run.ts'
import { getPendingOpenCommand } from './simulation-connection.ts'

/** How many of the user's latest frames are kept for the other run, which arrives at their times a little later. */
const KEPT_FRAMES = 60

type MeasuredFrame = Frame & { readonly outcome: RunOutcome }

const isMeasured = (frame: Frame | undefined): frame is MeasuredFrame => frame?.outcome !== undefined

/** A clip ends on a comparison even if its view shows one run. */
function selectOther(session: Session): OtherRun | undefined {
  const other = selectEnding(session)?.other ?? selectShownComparison(session)
  return other.kind === 'none' ? undefined : other
}

function fail(failure: string): void {
  const { comparison } = useSession.getState()
  useSession.setState({ comparison: NO_COMPARISON })
  const again = comparison.kind === 'none' ? [] : createRetryActions(() => compare(comparison))
  showNotice('The other run failed, so the comparison ended.', [failure], again)
}

/** Play's comparison in one lab. Its other run follows the session's value, so a new choice needs no new worker. */
class PairedRun {
  readonly #closing = new AbortController()
  readonly #resolve = rememberLast(resolveOtherRun)
  readonly #unsubscribe = useOtherRun.subscribe(() => this.#measure())
  #release: (() => void) | undefined
  #declared: LabComparison = {}
  #resolved: ResolvedRun | undefined
  #recent: readonly MeasuredFrame[] = []
  /** The figures of both runs at the last change of strategy, and the runs for which they were requested. */
  #start: { readonly request: string; figures?: readonly RunOutcome['figures'][] } | undefined
  #measured: readonly unknown[] = []

  constructor(lab: AnyLab, other: OtherRun, until: Millis | undefined) {
    const start = (): void => {
      this.#release ??= claimOtherRun({
        name: 'The other run',
        vary: (scenario) => this.#vary(scenario),
        until,
        ended: (failure) => failure !== undefined && fail(failure),
      })
    }
    // Only a further mechanism needs the lab's declaration. Otherwise the sentence is right without its reasons.
    const isPart = other.kind === 'without' && other.part !== undefined
    loadComparison(lab.id).then(
      (declared) => {
        if (this.#closing.signal.aborted) return
        this.#declared = declared
        start()
        this.#measure()
      },
      (failure: unknown) => (isPart ? fail(String(failure)) : console.warn(failure)),
    )
    if (!isPart) start()
  }

  close(): void {
    this.#closing.abort()
    this.#unsubscribe()
    this.#release?.()
    useComparison.setState({}, true)
  }

  #vary(shown: Scenario): Scenario {
    const session = useSession.getState()
    const other = selectOther(session)
    if (!other || !session.lab?.play) return shown
    // The overrides are relative to the user's newest run, which may not have a frame yet.
    const { scenario, position } = getPendingOpenCommand() ?? { ...session.frame, scenario: shown }
    const time = selectEnding(session)?.position.time ?? position?.time ?? 0
    // The other run changes only with an act.
    const lastAct = scenario.acts.findLast(({ at }) => at <= time)?.at ?? 0
    this.#resolved = this.#resolve(session.lab, scenario, other, lastAct, this.#declared.removables)
    return this.#resolved.scenario
  }

  /** Returns the figures from which both runs' totals count, or undefined while they are being measured. */
  #findStart(own: Scenario, { scenario, since }: ResolvedRun): readonly RunOutcome['figures'][] | undefined {
    if (since === 0) return []
    const scenarios = [own, scenario].map((each) => ({ ...each, acts: each.acts.filter(({ at }) => at <= since) }))
    const request = JSON.stringify([scenarios, since])
    if (request !== this.#start?.request) {
      this.#start = { request }
      const start = this.#start
      measureFigures(scenarios, since, this.#closing.signal).then(
        (figures) => {
          start.figures = figures
          this.#measure()
        },
        (failure: Error) => this.#closing.signal.aborted || fail(failure.message),
      )
    }
    return this.#start.figures
  }

  /** The other run's store changes with every frame of either run. */
  #measure(): void {
    const session = useSession.getState()
    const { frame: first, playing } = session
    const { frame: second, catchingUp } = useOtherRun.getState()
    if (this.#closing.signal.aborted || !first || !selectOther(session)) return
    this.#vary(first.scenario)
    const resolved = this.#resolved!
    if (isMeasured(first) && first !== this.#recent.at(-1))
      this.#recent = [...this.#recent.slice(1 - KEPT_FRAMES), first]
    const own = this.#recent.findLast(({ position }) => position.time === second?.position.time)
    const start = this.#findStart(first.scenario, resolved)
    const inputs = [own, second, resolved, start?.[0], catchingUp, playing, this.#declared]
    if (inputs.every((input, index) => input === this.#measured[index])) return
    this.#measured = inputs
    if (catchingUp || !start || !isMeasured(second)) useComparison.setState({ resolved, result: undefined })
    else if (own) this.#report(resolved, own, second, start)
  }

  #report(resolved: ResolvedRun, first: MeasuredFrame, second: MeasuredFrame, start: readonly RunOutcome['figures'][]) {
    const session = useSession.getState()
    const { lab, since } = resolved
    const { time } = first.position
    // A walkthrough plays towards a change of strategy that its comparison already counts from.
    const own = toCompared(lab, first.outcome, time < since ? first.outcome.figures : start[0])
    const other = toCompared(lab, second.outcome, time < since ? second.outcome.figures : start[1])
    // A paused sentence depends on the two runs alone, so that the recipient of a link reads the same one.
    const previous = session.playing ? useComparison.getState().result?.account : undefined
    const account = explainComparison(resolved, this.#declared, { ...first, outcome: own }, other, previous)
    const result = { time, own, other, account, unfinished: describeUnfinished(lab, first, second) }
    // Runs with other settings or actions need the room for their own charts.
    const isOfMechanism = resolved.other.kind === 'without' || resolved.other.kind === 'restored'
    const gain = selectEnding(session)?.gain ?? (isOfMechanism ? findChartedGain(lab, account, own, other) : undefined)
    // A chart of totals would cross the change of strategy.
    useComparison.setState({ resolved, result, gain: since > 0 ? undefined : gain })
  }
}

/** The builder's run B. */
const startRunB = (): (() => void) =>
  claimOtherRun({
    name: 'The second run of the comparison',
    vary: (scenario) => withVersus(useSession.getState().lab!, scenario, selectOverrides(useSession.getState())),
    ended: (failure) => failure !== undefined && fail(failure),
  })

let running: { readonly key: string; readonly close: () => void } | undefined

/** A comparison has a worker for as long as the session shows it in one lab. */
function followSession(session: Session): void {
  const { lab } = session
  const other = selectOther(session)
  const until = selectEnding(session)?.position.time
  const key = lab && other && [lab.id, until, other.kind === 'without' && other.part].filter(Boolean).join()
  if (key === running?.key) return
  running?.close()
  running = undefined
  if (!key || !lab || !other) return
  const paired = lab.play && new PairedRun(lab, other, until)
  running = { key, close: paired ? () => paired.close() : startRunB() }
}

followSession(useSession.getState())
useSession.subscribe(followSession)
