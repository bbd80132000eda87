import { useMemo } from 'react'
import type { Challenge } from '../../../../contract/challenge.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Params } from '../../../../contract/param.ts'
import { canGrade } from '../../../../course/model/challenge-params.ts'
import { usePanels } from '../../../state/page/panels.ts'
import { useChallenges } from '../../../state/session/lab-tools.ts'

/** Returns the challenges that can judge the running lab or system. */
export function useGradingChallenges(lab: AnyLab): readonly Challenge<Params>[] {
  const all = useChallenges(lab)
  return useMemo(() => all?.filter((challenge) => canGrade(lab, challenge)) ?? [], [lab, all])
}

/** Returns the challenge that the Goals tool checks. Defaults to the first that applies. */
export function useSelectedChallenge(lab: AnyLab): Challenge<Params> | undefined {
  const challenges = useGradingChallenges(lab)
  return usePanels(({ challenge }) => challenges.find(({ key }) => key === challenge) ?? challenges[0])
}
