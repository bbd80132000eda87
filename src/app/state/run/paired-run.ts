import { useEffect, useState } from 'react'
import { describeSettingChange } from '../../../contract/display/tuning-text.ts'
import { describeTuning, describeWithout, type WithoutAccount } from '../../../contract/display/without-text.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { RunOutcome } from '../../../contract/without.ts'
import { type Scenario, withSettings } from '../../../scenario/scenario.ts'
import { listOwnChanges } from '../../../scenario/tune/tuning.ts'
import { withoutMechanism } from '../../../scenario/without.ts'
import type { Frame } from '../../../worker/protocol.ts'
import { getTuning, showNotice, useSession } from '../session/session.ts'
import { useBaselineRun } from './baseline-store.ts'
import { type Pairing, stopComparing } from './compare.ts'
import { SecondaryRun } from './secondary-run.ts'
import { getPendingOpenCommand } from './simulation-connection.ts'

/** How many of the user's latest frames are kept for the second run, which arrives at their times a little later. */
const KEPT_FRAMES = 60

type Measured = Pick<Frame, 'position' | 'scenario'> & { readonly outcome: RunOutcome }

interface PairedRun {
  /** The run's name in notices. */
  readonly name: string
  vary(lab: AnyLab, scenario: Scenario): Scenario
  tell(lab: AnyLab, own: Measured, other: Measured, previous?: WithoutAccount): WithoutAccount
}

const SAME_SETTINGS: WithoutAccount = { kind: 'same', text: 'Both runs have the same settings.', figures: [] }

const pairedRuns: Readonly<Record<Pairing, PairedRun>> = {
  without: {
    name: 'The run without the mechanism',
    vary: (lab, scenario) => withoutMechanism(scenario, lab, useSession.getState().frame?.position.time),
    tell: (lab, own, other, previous) => describeWithout(lab, own.outcome, other.outcome, previous),
  },
  before: {
    name: 'The Before run',
    // `before` is relative to the newest After run, which may not have a frame yet.
    vary: (_, scenario) =>
      withSettings(getPendingOpenCommand()?.scenario ?? scenario, getTuning(useSession.getState())?.before ?? {}),
    tell(lab, own, other, previous) {
      const after = own.scenario.params
      const before = other.scenario.params
      const change = describeSettingChange(lab, listOwnChanges(lab, after, before), after, before)
      return change === '' ? SAME_SETTINGS : describeTuning(lab, own.outcome, other.outcome, change, previous)
    },
  },
}

const isMeasured = (frame: Frame | undefined): frame is Frame & Measured => frame?.outcome !== undefined

/** Runs a variation of the user's scenario, and tells how the two runs differ at one and the same time. */
export function usePairedRun(lab: AnyLab, pairing: Pairing): WithoutAccount | undefined {
  const [account, setAccount] = useState<WithoutAccount>()
  useEffect(() => {
    const { name, vary, tell } = pairedRuns[pairing]
    let recent: readonly Measured[] = []
    let latest: WithoutAccount | undefined
    const update = (): void => {
      const { frame: first, playing } = useSession.getState()
      const { frame: second, catchingUp } = useBaselineRun.getState()
      if (isMeasured(first) && first !== recent.at(-1)) recent = [...recent.slice(1 - KEPT_FRAMES), first]
      const own = recent.findLast(({ position }) => position.time === second?.position.time)
      if (catchingUp) {
        latest = undefined
        setAccount(undefined)
      }
      if (catchingUp || !own || !isMeasured(second)) return
      // A paused sentence depends on the two runs alone, so that the recipient of a link reads the same one.
      const next = tell(lab, own, second, playing ? latest : undefined)
      if (next.text !== latest?.text) setAccount(next)
      latest = next
    }
    // The second run's store changes with every frame of either run.
    const unsubscribe = useBaselineRun.subscribe(update)
    const run = new SecondaryRun(useBaselineRun, {
      name,
      vary: (scenario) => vary(lab, scenario),
      ended(failure) {
        if (failure === undefined) return
        stopComparing()
        showNotice(`${name} failed, so it is not shown.`, [failure])
      },
    })
    return () => {
      unsubscribe()
      run.close()
      setAccount(undefined)
    }
  }, [lab, pairing])
  return account
}
