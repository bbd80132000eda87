import { useMemo } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { canGrade } from '../../../../course/model/challenge-params.ts'
import { usePanels } from '../../../state/page/panels.ts'

/** Returns the challenges that can judge the running lab or system. */
export const useGradingChallenges = (lab: AnyLab): AnyLab['challenges'] =>
  useMemo(() => lab.challenges.filter((challenge) => canGrade(lab, challenge)), [lab])

/** Returns the challenge that the Goals tool checks. Defaults to the first that applies. */
export function useSelectedChallenge(lab: AnyLab): AnyLab['challenges'][number] | undefined {
  const challenges = useGradingChallenges(lab)
  return usePanels(({ challenge }) => challenges.find(({ key }) => key === challenge) ?? challenges[0])
}
