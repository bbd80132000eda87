import { checkAnswer } from '../../../src/course/check/answer-check.ts'
import { checkTask } from '../../../src/course/check/task-check.ts'
import { findReason } from '../mutant.ts'
import { describeChange, generateAnswers, listPlayChanges, mutateDesign, passes } from './answers.ts'
import { soundAnswers, soundDesigns } from './sound.ts'
import { builderChallenges, challenges, designChallenges } from './subjects.ts'

export interface Candidate {
  readonly change: string
  /** Why it is right to pass, if it is listed as sound. */
  readonly reason: string | undefined
  passes(): boolean | Promise<boolean>
}

/** The generated answers to one challenge or design challenge. Nothing runs until it is called. */
interface Sweep {
  readonly name: string
  readonly kind: 'settings' | 'design' | 'system'
  readonly candidates: readonly Candidate[]
  /**
   * Without a seed, this is the verdict.
   * With one, the judge of systems does not run, because it would compare the reference with itself.
   */
  referencePasses(seed?: number): boolean
}

export const listSweeps = (answerSeed: number): readonly Sweep[] => [
  ...[...challenges, ...builderChallenges].map(
    ({ name, lab, task }): Sweep => ({
      name,
      kind: lab.derive ? 'system' : 'settings',
      candidates: [
        ...generateAnswers(lab, task, answerSeed).map((answer) => ({ answer, change: describeChange(task, answer) })),
        ...listPlayChanges(lab, task).map(([key, value]) => ({
          answer: { ...task.starter, [key]: value },
          change: `starter with ${key}=${value}`,
        })),
      ].map(({ answer, change }) => ({
        change,
        reason: findReason(soundAnswers[name] ?? {}, { change }),
        passes: async () => passes(lab, task, answer) && (!lab.derive || (await checkAnswer(lab, task, answer)).passed),
      })),
      referencePasses: (seed) => passes(lab, task, task.reference, seed === undefined ? undefined : [seed]),
    }),
  ),
  ...designChallenges.map(
    ({ name, lab, task }): Sweep => ({
      name,
      kind: 'design',
      candidates: mutateDesign(lab, task).map(({ change, source }) => ({
        change,
        reason: findReason(soundDesigns[name] ?? {}, { change }),
        passes: () => checkTask(lab, task, { ...task.reference, design: source }).passed,
      })),
      referencePasses: (seed) =>
        seed === undefined ? checkTask(lab, task, task.reference).passed : passes(lab, task, task.reference, [seed]),
    }),
  ),
]
