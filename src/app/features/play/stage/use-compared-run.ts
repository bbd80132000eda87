import { useContext, useMemo } from 'react'
import type { ComparedRun, StateHistory } from '../../../charts/chart-props.ts'
import { getMainStateMachine } from '../../../charts/tones.ts'
import { useBaselineRun, usePeerName } from '../../../state/run/baseline-store.ts'
import { useIsComparing, usePairing, useRunB } from '../../../state/run/compare.ts'
import { DisplayedRunContext } from '../../../state/session/displayed-run.ts'
import { useReferenceRun } from '../../../state/session/reference.ts'
import { useSession } from '../../../state/session/session.ts'

/** Returns the other run of a comparison, if there is one. */
export function useComparedRun(): ComparedRun | undefined {
  const on = useIsComparing()
  // A clip's timeline ends with a second run, even if its view shows one run.
  const hasSecondRun = useBaselineRun((state) => state.variation !== undefined)
  const name = usePeerName(usePairing() ?? (hasSecondRun ? 'without' : undefined))
  const second = name ? useBaselineRun : useRunB
  const useOther = useContext(DisplayedRunContext) === useSession ? second : useSession
  const params = useOther((state) => state.frame?.params)
  const samples = useOther((state) => state.detail?.samples)
  const tracks = useOther((state) => state.detail?.tracks)
  const gain = useOther((state) => (name && name !== 'before' ? state.gain : undefined))
  const figures = useOther((state) => (gain === undefined ? undefined : state.detail?.figures))
  return useMemo(
    () => ((on || name) && params ? { params, samples, tracks, name, gain, figures } : undefined),
    [on, name, params, samples, tracks, gain, figures],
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
