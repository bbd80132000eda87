import type { Answer } from './answer.ts'
import { keyConcepts } from './key-concepts.ts'
import { practicalScenarios } from './practical-scenarios.ts'
import { researchQuestions } from './research-questions.ts'
import { thoughtExperiments } from './thought-experiments.ts'

/** All worked answers in course order. */
export const answers: readonly Answer[] = [
  ...thoughtExperiments,
  ...practicalScenarios,
  ...researchQuestions,
  ...keyConcepts,
]
