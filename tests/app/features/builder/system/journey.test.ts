import { expect, test } from 'vitest'
import { type JourneyFacts, planJourney } from '../../../../../src/app/features/builder/system/journey/steps.ts'

const example: JourneyFacts = { finished: [], hasGuesses: false, isObserved: false, isOwn: false }
const traced: JourneyFacts = { finished: ['import'], hasGuesses: true, isObserved: true, isOwn: true }

test('a system without traces or guesses has no steps for them', () => {
  expect(planJourney(example).steps.map(({ key }) => key)).toEqual(['import', 'weak-points', 'fix', 'export', 'review'])
})

test.each<[string, JourneyFacts, string | undefined]>([
  ['an example', example, 'import'],
  ['a system that was built by hand', { ...example, isOwn: true }, 'weak-points'],
  ['imported traces', traced, 'check'],
  ['imported traces after a reload', { ...traced, finished: [] }, 'check'],
  ['imported manifests', { ...traced, isObserved: false }, 'guesses'],
  ['some confirmed guesses', { ...traced, finished: ['import', 'check', 'guesses'] }, 'guesses'],
  ['all confirmed guesses', { ...traced, finished: ['import', 'check', 'guesses'], hasGuesses: false }, 'weak-points'],
  ['a search that skipped the guesses', { ...traced, finished: ['import', 'weak-points'] }, 'fix'],
  ['an early export', { ...traced, finished: ['import', 'export'] }, 'check'],
  ['an exported fix', { ...traced, finished: ['import', 'fix', 'export'] }, 'review'],
  ['a review', { ...traced, finished: ['import', 'review'] }, undefined],
])('the next step for %s', (_, facts, next) => expect(planJourney(facts).next).toBe(next))
