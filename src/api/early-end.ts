import { formatDuration } from '../base/units.ts'
import { isHarm } from '../contract/without.ts'
import { startRun } from '../experiment/condition.ts'
import type { Resumable } from '../experiment/resumable.ts'
import type { Budget } from '../sim/budget.ts'
import type { AnySimulation } from '../sim/simulation.ts'
import { planLookAhead } from './look-ahead.ts'
import type { RunRequest } from './request.ts'
import { limitReplay, reachWithin } from './story-replays.ts'
import type { EarlyEnd } from './types.ts'

// Whether a lab's run ends before its outcome. A system has its own rule of settling.

const presetOf = ({ lab, preset }: RunRequest) => lab.presets.find(({ key }) => key === preset)

function precedesEffect(request: RunRequest, { now, tally }: AnySimulation): boolean {
  const { by = 0, parts = {} } = presetOf(request)?.shows ?? {}
  const count = (part: string): number => tally.counts[request.lab.partRegistry.names.indexOf(part)] ?? 0
  return now < by && Object.entries(parts).some(([part, times]) => count(part) < times)
}

const isHarmed = ({ lab }: RunRequest, { now, params, world }: AnySimulation): boolean =>
  Object.values(lab.play?.without.gains ?? {}).some((figure) => isHarm(figure, figure.read(world, params, now)))

/** A run ends early if its preset has not shown its effect, or if it has done no harm while a longer replay does. */
export function* findEarlyEnd(
  request: RunRequest,
  run: AnySimulation,
  budget: Budget,
): Resumable<EarlyEnd | undefined> {
  const { lab, shared } = request
  const until = planLookAhead(request, shared.scenario).presetEnd
  // After an import, do not wait for the effect that the preset demonstrates: the preset's mechanism was replaced.
  if (!request.imported && precedesEffect(request, run)) return { before: 'effect', until }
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
