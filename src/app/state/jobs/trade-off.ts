import { useEffect, useState } from 'react'
import type { AnyLab } from '../../../contract/lab.ts'
import type { ParamValue } from '../../../contract/param.ts'
import type { SweepRunResult } from '../../../scenario/sweep/sweep.ts'
import {
  createChanceSweep,
  createTradeOffSweep,
  type Effect,
  findTradeOff,
  listUnconfirmed,
  type TradeOffPoint,
  type TradeOffQuestion,
} from '../../../scenario/sweep/trade-off.ts'
import { keepIdleWorkersAlive } from '../../../worker/client.ts'
import { runSweepInWorkers } from './sweep.ts'

/** A question, with the values to try in the order in which they fill in. */
export interface TradeOffRequest extends TradeOffQuestion {
  readonly values: readonly ParamValue[]
}

/** What is known of a trade-off so far. */
export interface TradeOffState {
  readonly request: TradeOffRequest
  readonly points: readonly TradeOffPoint[]
  readonly effects: readonly Effect[]
  /** The keys of the effects that other seeds do not repeat. Undefined until all runs have ended. */
  readonly unconfirmed?: readonly string[]
  readonly failure?: string
}

/** Runs a trade-off's points and then tests its effects against chance. */
async function measure(
  lab: AnyLab,
  request: TradeOffRequest,
  signal: AbortSignal,
  show: (state: TradeOffState) => void,
): Promise<void> {
  const read = (results: readonly SweepRunResult[]): TradeOffState => {
    const points = results
      .toSorted((a, b) => a.run - b.run)
      .flatMap(({ run, figures }) => (figures ? { value: request.values[run]!, figures } : []))
    return { request, points, effects: findTradeOff(lab, points) }
  }
  const sweep = createTradeOffSweep(lab, request, request.values)
  const curve = read(await runSweepInWorkers(sweep, signal, (results) => show(read(results))))
  const repeats = await runSweepInWorkers(createChanceSweep(lab, request, curve.effects), signal)
  show({ ...curve, unconfirmed: listUnconfirmed(curve.effects, repeats) })
}

/** Measures a trade-off in the background, and again whenever the request changes. */
export function useTradeOff(lab: AnyLab, request: TradeOffRequest): TradeOffState {
  const [state, setState] = useState<TradeOffState>()
  useEffect(keepIdleWorkersAlive, [])
  useEffect(() => {
    const controller = new AbortController()
    measure(lab, request, controller.signal, setState).catch((failure: unknown) => {
      if (controller.signal.aborted) return
      setState({
        request,
        points: [],
        effects: [],
        failure: failure instanceof Error ? failure.message : String(failure),
      })
    })
    return () => controller.abort()
  }, [lab, request])
  return state?.request === request ? state : { request, points: [], effects: [] }
}
