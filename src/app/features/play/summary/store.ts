import { create } from 'zustand'
import type { AnyLab } from '../../../../contract/lab.ts'
import { subscribeToRun, useSession } from '../../../state/session/session.ts'
import { useAfterRelease } from '../../../ui/use-after-release.ts'
import { describeHint, type HintStage, nextHintStage } from './hint.ts'

/** The stage outlives the summary, which a tool's panel replaces while it is open. */
const useHintStage = create<HintStage>()(() => nextHintStage('break', useSession.getState()))

subscribeToRun((session, before) => {
  const isAnotherRun = session.lab?.id !== before.lab?.id || session.preset !== before.preset
  if (isAnotherRun) useHintStage.setState('break', true)
  else useHintStage.setState((stage) => nextHintStage(stage, session), true)
})

/** Returns what to try next in Play, or undefined until the lab's own experiment has worked. */
export function useNextHint(lab: AnyLab): string | undefined {
  const stage = useHintStage()
  return useAfterRelease(
    useSession(({ frame }) => (stage === 'break' ? undefined : frame && describeHint(stage, lab, frame.params))),
  )
}
