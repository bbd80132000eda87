import { formatDuration, type Millis } from '../base/units.ts'
import { isHarm } from '../contract/without.ts'
import { type AnyRun, startRun } from '../experiment/condition.ts'
import type { Resumable } from '../experiment/resumable.ts'
import { isSameAct, presetScenario } from '../scenario/scenario.ts'
import { MAX_RUN_DURATION } from '../scenario/valid-values.ts'
import type { Budget } from '../sim/budget.ts'
import type { RunRequest } from './request.ts'
import { limitReplay, reachWithin } from './story-replays.ts'
import type { EarlyEnd } from './types.ts'

// Whether a lab's run ends before its outcome. A system has its own rule of settling.

const presetOf = ({ lab, preset }: RunRequest) => lab.presets.find(({ key }) => key === preset)

/** The time that the preset needs to show its effect, counted from the user's last act if there is one. */
export function findFullLength(request: RunRequest): Millis {
  const { lab, shared } = request
  const preset = presetOf(request) ?? lab.presets[0]
  if (!preset) return 0
  const planned = presetScenario(lab, preset.key).acts
  const own = shared.scenario.acts.findLast((act) => !planned.some((other) => isSameAct(act, other)))
  return Math.min(MAX_RUN_DURATION, 1000 * Math.ceil(((own?.at ?? 0) + preset.shows.by) / 1000))
}

function precedesEffect(request: RunRequest, { now, tally }: AnyRun): boolean {
  const { by = 0, parts = {} } = presetOf(request)?.shows ?? {}
  const count = (part: string): number => tally.counts[request.lab.partRegistry.names.indexOf(part)] ?? 0
  return now < by && Object.entries(parts).some(([part, times]) => count(part) < times)
}

const isHarmed = ({ lab }: RunRequest, { now, params, world }: AnyRun): boolean =>
  Object.values(lab.play?.without.gains ?? {}).some((figure) =>
    isHarm(figure, figure.read(world, params as never, now)),
  )

/** A run ends early if its preset has not shown its effect, or if it has done no harm while a longer replay does. */
export function* findEarlyEnd(request: RunRequest, run: AnyRun, budget: Budget): Resumable<EarlyEnd | undefined> {
  const { lab, shared } = request
  const until = findFullLength(request)
  if (precedesEffect(request, run)) return { before: 'effect', until }
  if (run.now >= until || !lab.play || isHarmed(request, run)) return undefined
  const longer = startRun(lab, shared.scenario)
  yield* reachWithin(longer, { time: until, event: limitReplay(run.number) }, budget)
  return longer.now > run.now && isHarmed(request, longer) ? { before: 'harm', until } : undefined
}

export function describeEarlyEnd({ notation }: RunRequest, { before, until }: EarlyEnd): string {
  const missing =
    before === 'effect' ? 'the preset had shown its effect' : `the harm that a run of ${formatDuration(until)} shows`
  return `The run ended before ${missing}. Use ${notation.options.until} ${notation.writeTime(until)} to see the outcome.`
}
