import { useContext, useMemo } from 'react'
import type { ComparedRun, StateHistory } from '../../../charts/chart-props.ts'
import { getMainStateMachine } from '../../../charts/tones.ts'
import { DisplayedRunContext } from '../../../state/session/displayed-run.ts'
import { selectOtherName, useComparison, useOtherRun } from '../../../state/session/other-run.ts'
import { useReferenceRun } from '../../../state/session/reference.ts'
import { useSession } from '../../../state/session/session.ts'

/** Returns the other run of a comparison, if there is one. */
export function useComparedRun(): ComparedRun | undefined {
  const name = useComparison(selectOtherName)
  const useOther = useContext(DisplayedRunContext) === useSession ? useOtherRun : useSession
  const params = useOther((state) => state.frame?.params)
  const samples = useOther((state) => state.detail?.samples)
  const tracks = useOther((state) => state.detail?.tracks)
  return useMemo(
    () => (name && params ? { params, samples, tracks, name, hasTable: true } : undefined),
    [name, params, samples, tracks],
  )
}

/** Returns the reference run's state history while a design replaces the lab's main machine. */
export function useReferenceStateHistory(): StateHistory | undefined {
  const replaced = useSession((state) => state.lab?.designSlot?.replaces)
  const machine = useReferenceRun(({ lab }) => (lab && lab.main === replaced ? getMainStateMachine(lab) : undefined))
  const spans = useReferenceRun((state) => machine && state.detail?.spans)
  const end = useReferenceRun((state) => (machine && state.frame?.end.time) ?? 0)
  return machine && { title: 'Reference', machine, spans: spans ?? [], end }
}
