import { runDesignTask } from '../../../src/course/check/task.ts'
import { checkTask } from '../../../src/course/check/task-check.ts'
import { findReason } from '../mutant.ts'
import { describeChange, generateAnswers, listPlayChanges, mutateDesign, passes } from './answers.ts'
import { soundAnswers, soundDesigns } from './sound.ts'
import { challenges, designChallenges } from './subjects.ts'

interface Candidate {
  readonly change: string
  /** Why it is right to pass, if it is listed as sound. */
  readonly reason: string | undefined
  passes(): boolean
}

/** The generated answers to one challenge or design challenge. Nothing runs until it is called. */
interface Sweep {
  readonly name: string
  readonly kind: 'settings' | 'design'
  readonly candidates: readonly Candidate[]
  /** Without a seed, this is the verdict. With one, scripts do not run, because their seed is fixed. */
  referencePasses(seed?: number): boolean
}

export const listSweeps = (answerSeed: number): readonly Sweep[] => [
  ...challenges.map(
    ({ name, lab, task }): Sweep => ({
      name,
      kind: 'settings',
      candidates: [
        ...generateAnswers(lab, task, answerSeed).map((answer) => ({ answer, change: describeChange(task, answer) })),
        ...listPlayChanges(lab, task).map(([key, value]) => ({
          answer: { ...task.starter, [key]: value },
          change: `starter with ${key}=${value}`,
        })),
      ].map(({ answer, change }) => ({
        change,
        reason: findReason(soundAnswers[name] ?? {}, { change }),
        passes: () => passes(lab, task, answer),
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
      referencePasses(seed) {
        const { reference, requirements } = task
        if (seed === undefined) return checkTask(lab, task, reference).passed
        const rest = { text: '', hints: ['', ''], solution: '', solvedWith: reference } as const
        return requirements.every(
          (each) => each.runs === 0 || runDesignTask(lab, { ...each, ...rest }, reference, seed).passed,
        )
      },
    }),
  ),
]
