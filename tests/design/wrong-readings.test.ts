import { expect, test } from 'vitest'
import { stateDiagram } from '../../src/design/design-slot.ts'
import { loadLabs } from '../../src/labs/catalog.ts'

const labs = await loadLabs()

const review = (id: string, ...lines: readonly string[]) =>
  labs.find((lab) => lab.id === id)!.designSlot!.review(stateDiagram('%% setpoint: 2', ...lines)).diagnostics

const rulesOf = (id: string, ...lines: readonly string[]) => review(id, ...lines).flatMap(({ runsAs }) => runsAs ?? [])

test('a number of failures that opens a breaker does not accumulate for ever', () => {
  expect(rulesOf('circuit-breaker', 'Closed --> Open : threshold exceeded (5 failures)')).toEqual([
    'failure [recent failures >= 5]',
  ])
  // The window of recent results is too short to hold 20.
  expect(rulesOf('circuit-breaker', 'Closed --> Open : 20 failures')).toEqual(['failure [failures in a row >= 20]'])
})

test('a duration in the arguments of an acquisition is the lease', () => {
  const acquires = 'Free --> Held : acquireLock(owner, 30s)'
  expect(rulesOf('distributed-lock', acquires, 'Held --> Free : TTL exceeded')).toEqual(['acquire', 'after 30 s'])
  expect(review('distributed-lock', acquires, 'Held --> Free : unlock').map(({ message }) => message)).toContain(
    'No arrow ends this lease. Add one with the label “after 30 s”.',
  )
})

test('a status code in the plural is not a duration', () => {
  expect(rulesOf('rate-limiting', 'Throttled --> Throttled : more 429s', 'Throttled --> Normal : wait')).toEqual([
    'no effect',
    'after window',
  ])
})
