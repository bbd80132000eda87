import { useState } from 'react'
import type { AnyLab } from '../../../contract/lab.ts'
import type { Challenge } from '../../../contract/lesson.ts'
import type { ParamValues } from '../../../contract/param.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import type { Frame } from '../../../worker/protocol.ts'
import { challengeScenario } from '../../state/challenge-scenario.ts'
import { recordSolvedChallenge } from '../../state/progress.ts'
import { openScenario } from '../../state/run.ts'
import { useSession } from '../../state/session.ts'
import { sendCommand } from '../../state/simulation-connection.ts'
import { type JobState, useBackgroundJob } from '../../state/use-job.ts'
import type { SeedResult } from '../sweep/TrialResults.tsx'
import { isSameSubmission, submittedSettings } from './solution.ts'

type AnyChallenge = Challenge<Record<string, never>>

/** A challenge's latest check. */
export interface Check {
  readonly job: JobState
  /** The settings that were checked, or undefined before the first check. */
  readonly settings: ParamValues | undefined
  /** Whether the user's settings have changed since. */
  readonly outdated: boolean
  /** The results so far. Empty while they are outdated. */
  readonly results: readonly SeedResult[]
  readonly complete: boolean
  readonly start: () => Promise<void>
}

/** Returns the settings to grade. Waits for pending worker commands, which may still be applying a solution. */
export const currentSettings = async (lab: AnyLab, challenge: AnyChallenge): Promise<ParamValues> =>
  submittedSettings(lab, challenge, await sendCommand({ kind: 'inspect' }))

/** Returns the seed of the run to show: the first that failed, or else the first. */
export const findShownSeed = (challenge: AnyChallenge, results: readonly SeedResult[]): number =>
  results.find(({ passed }) => !passed)?.seed ?? challenge.seeds[0] ?? 1

/** Checks the user's settings on all seeds, then shows a failing or passing run at the moment at which it is graded. */
export function useCheck(lab: AnyLab, challenge: AnyChallenge): Check {
  const job = useBackgroundJob()
  const [settings, setSettings] = useState<ParamValues>()
  const differs = (frame: Frame | undefined, checked: ParamValues | undefined): boolean =>
    frame !== undefined &&
    checked !== undefined &&
    !isSameSubmission(lab, challenge, checked, submittedSettings(lab, challenge, frame))
  const outdated = useSession(({ frame }) => differs(frame, settings))
  const results = !outdated && job.progress?.result.kind === 'challenge' ? job.progress.result.seeds : []
  const start = async (): Promise<void> => {
    const params = await currentSettings(lab, challenge)
    setSettings(params)
    job.start({ kind: 'challenge', lab: lab.id, challenge: challenge.key, params }, (result) => {
      if (result.kind !== 'challenge') return
      if (result.seeds.every(({ passed }) => passed)) recordSolvedChallenge(lab.id, challenge.key, params)
      // Opening the checked run would discard a change that the user made during the check.
      if (differs(useSession.getState().frame, params)) return
      const scenario = challengeScenario(lab, challenge, params, findShownSeed(challenge, result.seeds))
      openScenario(scenario, false, { position: { time: challenge.until, event: LAST_EVENT } })
    })
  }
  return {
    job,
    settings,
    outdated,
    results,
    complete: !job.running && results.length === challenge.seeds.length,
    start,
  }
}
