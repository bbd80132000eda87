import { useRef } from 'react'
import { sliderStops } from '../../../../contract/display/slider-stops.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { type Param, type ParamValue, type ParamValues, withDependentBounds } from '../../../../contract/param.ts'
import { coarseToFine } from '../../../../scenario/sweep/trade-off.ts'
import { baseOf } from '../../../../scenario/tuning.ts'
import type { TradeOffRequest } from '../../../state/jobs/trade-off.ts'
import { getPendingOpenCommand } from '../../../state/run/simulation-connection.ts'
import { getTuning, type Session, useSession } from '../../../state/session/session.ts'

/** A run with more events than this gets 9 points instead of 17. */
const MAX_EVENTS_FOR_FINE_CURVE = 30_000

function listValues(param: Param, params: ParamValues, events: number): readonly ParamValue[] {
  if (param.kind === 'choice') return Object.keys(param.options)
  if (param.kind !== 'number') return [false, true]
  const stops = sliderStops(withDependentBounds(param, params))
  return coarseToFine(stops.last, events > MAX_EVENTS_FOR_FINE_CURVE ? 8 : 16).map(stops.valueAt)
}

/** Returns the request for the current run, which is `previous` if it would give the same curve. */
function nextRequest(
  lab: AnyLab,
  setting: string,
  session: Session,
  previous?: TradeOffRequest,
): TradeOffRequest | undefined {
  const { frame, playing } = session
  const tuning = getTuning(session)
  const isCurrent = previous?.setting === setting
  if (!frame || tuning?.setting !== setting) return previous
  if (isCurrent && (playing || frame.underway)) return previous
  const run = getPendingOpenCommand() ?? frame
  const scenario = baseOf(run.scenario, tuning)
  const until = run.position?.time ?? 0
  if (isCurrent && previous.until === until && JSON.stringify(previous.scenario) === JSON.stringify(scenario))
    return previous
  return { scenario, setting, until, values: listValues(lab.params[setting], scenario.params, frame.position.event) }
}

/** Returns what the curve of a setting measures. It follows the paused run, and holds still during playback and a drag. */
export function useTradeOffRequest(lab: AnyLab, setting: string): TradeOffRequest | undefined {
  const latest = useRef<TradeOffRequest>(undefined)
  return useSession((session) => {
    latest.current = nextRequest(lab, setting, session, latest.current)
    return latest.current
  })
}
