import { useEffect, useState } from 'react'
import type { Millis } from '../../../base/units.ts'
import type { LabComparison } from '../../../contract/comparison.ts'
import { findChartedGain, type WithoutAccount } from '../../../contract/display/without-text.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { RunOutcome } from '../../../contract/without.ts'
import { loadComparison } from '../../../labs/comparison-catalog.ts'
import { explainWithout } from '../../../scenario/comparison.ts'
import { type Scenario, withSettings } from '../../../scenario/scenario.ts'
import { withoutMechanism } from '../../../scenario/without.ts'
import type { Frame, WithoutBeat } from '../../../worker/protocol.ts'
import { getTuning, showNotice, useSession } from '../session/session.ts'
import { useBaselineRun } from './baseline-store.ts'
import { stopComparing } from './compare.ts'
import { SecondaryRun } from './secondary-run.ts'
import { getPendingOpenCommand } from './simulation-connection.ts'

/** How many of the user's latest frames are kept for the second run, which arrives at their times a little later. */
const KEPT_FRAMES = 60

type Measured = Pick<Frame, 'position' | 'scenario'> & { readonly outcome: RunOutcome }

/** Starts the run beside the user's. `name` is its name in notices. */
const startPairedRun = (name: string, vary: (scenario: Scenario) => Scenario, until?: Millis): SecondaryRun =>
  new SecondaryRun(useBaselineRun, {
    name,
    vary,
    until,
    ended(failure) {
      if (failure === undefined) return
      stopComparing()
      showNotice(`${name} failed, so it is not shown.`, [failure])
    },
  })

/** Runs Tune's Before run until the returned function is called. */
export function startBeforeRun(): () => void {
  // `before` is relative to the newest After run, which may not have a frame yet.
  const run = startPairedRun('The Before run', (scenario) =>
    withSettings(getPendingOpenCommand()?.scenario ?? scenario, getTuning(useSession.getState())?.before ?? {}),
  )
  return () => run.close()
}

/** Runs the scenario that a last beat compares an incident with, and charts the figure that it quotes. */
export function startSecondRun({ gain, position, second }: WithoutBeat): SecondaryRun {
  const run = startPairedRun('The second run', () => second.scenario, position.time)
  useBaselineRun.setState({ gain, variation: second })
  return run
}

/** Runs the scenario without the mechanism that is selected at the position. */
const startRunWithout = (lab: AnyLab): SecondaryRun =>
  startPairedRun('The run without the mechanism', (scenario) =>
    withoutMechanism(scenario, lab, useSession.getState().frame?.position.time),
  )

const isMeasured = (frame: Frame | undefined): frame is Frame & Measured => frame?.outcome !== undefined

/** Runs the user's scenario without the mechanism, and tells how the two runs differ at one and the same time. */
export function useRunWithout(lab: AnyLab): WithoutAccount | undefined {
  const [account, setAccount] = useState<WithoutAccount>()
  const isReplaced = useSession(({ loan }) => loan?.borrower.kind === 'clip' && loan.borrower.hasSecondRun === true)
  useEffect(() => {
    if (isReplaced) return
    let recent: readonly Measured[] = []
    let latest: WithoutAccount | undefined
    let comparison: LabComparison = {}
    let isShown = true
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
      const next = explainWithout(lab, comparison, own, second.outcome, playing ? latest : undefined)
      if (next.text !== latest?.text) setAccount(next)
      latest = next
      const gain = findChartedGain(lab, next, own.outcome, second.outcome)
      if (gain !== useBaselineRun.getState().gain) useBaselineRun.setState({ gain })
    }
    // The second run's store changes with every frame of either run.
    const unsubscribe = useBaselineRun.subscribe(update)
    const run = startRunWithout(lab)
    // If the reasons fail to load, the sentence is still right without them.
    void loadComparison(lab.id).then((loaded) => {
      comparison = loaded
      if (isShown) update()
    }, console.warn)
    return () => {
      isShown = false
      unsubscribe()
      run.close()
      setAccount(undefined)
    }
  }, [lab, isReplaced])
  return account
}
