import './trade-off.css'
import { useDeferredValue } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Param } from '../../../../contract/param.ts'
import type { TradeOffPoint } from '../../../../scenario/sweep/trade-off.ts'
import { type TradeOffRequest, useTradeOff } from '../../../state/jobs/trade-off.ts'
import { useBaselineRun } from '../../../state/run/baseline-store.ts'
import { selectShownParams } from '../../../state/session/displayed-run.ts'
import { useSession } from '../../../state/session/session.ts'
import { TradeOffBars } from './TradeOffBars.tsx'
import { TradeOffLines } from './TradeOffLines.tsx'
import { describeTradeOff } from './trade-off-text.ts'
import { useTradeOffRequest } from './use-request.ts'

/** The gain and the price of a setting across its range, for the user's own faults. */
export default function TradeOff({ lab, setting }: { readonly lab: AnyLab; readonly setting: string }) {
  const request = useDeferredValue(useTradeOffRequest(lab, setting))
  return request && <MeasuredTradeOff lab={lab} request={request} />
}

/** Returns a run's value of the setting and, while it is at the instant of the curve, its figures. */
function useMark(useRun: typeof useSession, { setting, until }: TradeOffRequest): TradeOffPoint | undefined {
  const value = useRun((state) => selectShownParams(state)?.[setting])
  const figures = useRun(({ frame }) =>
    frame?.position.time === until && frame.params[setting] === value ? frame.outcome?.figures : undefined,
  )
  return value === undefined ? undefined : { value, figures: figures ?? {} }
}

const reveal = (figure: HTMLElement | null): void => figure?.scrollIntoView({ block: 'nearest' })

function MeasuredTradeOff({ lab, request }: { readonly lab: AnyLab; readonly request: TradeOffRequest }) {
  const state = useTradeOff(lab, request)
  const marks = { before: useMark(useBaselineRun, request), after: useMark(useSession, request) }
  const param: Param = lab.params[request.setting]
  const isDone = state.unconfirmed !== undefined || state.failure !== undefined
  return (
    <figure
      ref={reveal}
      className="trade-off"
      aria-label={`Trade-off of ${param.label}`}
      aria-busy={!isDone}
      data-points={state.points.length}
    >
      {param.kind === 'number' ? (
        <TradeOffLines param={param} state={state} {...marks} />
      ) : (
        <TradeOffBars param={param} state={state} {...marks} />
      )}
      <figcaption>
        <span role="status">{describeTradeOff(state)}</span>
      </figcaption>
    </figure>
  )
}
