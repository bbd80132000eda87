import { useEffect, useState } from 'react'
import type { Millis } from '../../../base/units.ts'
import { describeWithout, type WithoutAccount } from '../../../contract/display/without-text.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { withoutMechanism } from '../../../scenario/without.ts'
import type { Frame } from '../../../worker/protocol.ts'
import { showNotice, useSession } from '../session/session.ts'
import { useBaselineRun } from './baseline-store.ts'
import { stopComparing } from './compare.ts'
import { SecondaryRun } from './secondary-run.ts'

/** How many of the user's latest frames are kept for the second run, which arrives at their times a little later. */
const KEPT_FRAMES = 60

/** Runs the user's scenario without the lab's mechanism, and tells how the two runs differ at one and the same time. */
export function useRunWithout(lab: AnyLab): WithoutAccount | undefined {
  const [account, setAccount] = useState<WithoutAccount>()
  useEffect(() => {
    let recent: readonly { readonly time: Millis; readonly outcome: Frame['outcome'] }[] = []
    let latest: WithoutAccount | undefined
    const update = (): void => {
      const { frame: first } = useSession.getState()
      const { frame: second, catchingUp } = useBaselineRun.getState()
      if (first && first.outcome !== recent.at(-1)?.outcome)
        recent = [...recent.slice(1 - KEPT_FRAMES), { time: first.position.time, outcome: first.outcome }]
      const own = recent.findLast(({ time }) => time === second?.position.time)?.outcome
      if (catchingUp) {
        latest = undefined
        setAccount(undefined)
      }
      if (catchingUp || !own || !second?.outcome) return
      const next = describeWithout(lab, own, second.outcome, latest)
      if (next.text !== latest?.text) setAccount(next)
      latest = next
    }
    // The second run's store changes with every frame of either run.
    const unsubscribe = useBaselineRun.subscribe(update)
    const run = new SecondaryRun(useBaselineRun, {
      name: 'The run without the mechanism',
      vary: (scenario) => withoutMechanism(scenario, lab),
      ended(failure) {
        if (failure === undefined) return
        stopComparing()
        showNotice('The run without the mechanism failed, so it is not shown.', [failure])
      },
    })
    return () => {
      unsubscribe()
      run.close()
    }
  }, [lab])
  return account
}
