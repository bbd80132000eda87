import { describe, expect, test } from 'vitest'
import { withVersionMarker } from '../../src/contract/design/design-slot.ts'
import { TASK_MARKER } from '../../src/contract/design/task-marker.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { stateDiagram } from '../../src/design/design-slot.ts'
import { readProbe } from '../../src/experiment/condition.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { applyAllQuickFixes, designed, exerciseOf, play } from './running.ts'

const labs = await loadLabs()
const labNamed = (id: string): AnyLab => labs.find((lab) => lab.id === id)!

const states = (...lines: readonly string[]): string => withVersionMarker(stateDiagram(...lines))
const flowchart = (...lines: readonly string[]): string => ['flowchart TD', ...lines].join('\n')

const reviewOf = (id: string, text: string) => labNamed(id).designSlot!.review(text).diagnostics
const warningsOf = (id: string, text: string): readonly string[] =>
  reviewOf(id, text).flatMap(({ isWarning, message }) => (isWarning ? message : []))

/** Returns the lab's counters after a design has run for 20 s. */
function countersOf(id: string, text: string, preset?: string): Readonly<Record<string, number>> {
  const lab = labNamed(id)
  const { run } = play(lab, designed(lab, text, preset), 20_000)
  const counters = Object.keys(lab.probes).filter((key) => lab.probes[key].kind === 'count')
  return Object.fromEntries(counters.map((key) => [key, readProbe(lab, run, key)]))
}

describe('an arrow that can never fire', () => {
  test.each([
    ['backpressure', ['A --> B : [size > capacity]'], '“size” stays between 0 and “capacity”'],
    ['backpressure', ['A --> B : [size > 80 and size < 60]'], 'its condition is never true'],
    ['backpressure', ['A --> C : [size > 50]', 'A --> B : [size > 80]'], 'the arrow to C in line 4 always fires first'],
    ['backpressure', ['A --> B : queue above 1000'], 'only if “capacity” is above its default of 100'],
    ['circuit-breaker', ['A --> B : [failure rate > 100%]'], '“failure rate” stays between 0 and 100%'],
    ['circuit-breaker', ['A --> B : success', 'A : call / reject'], 'A never decides “allow”, so no “success” occurs'],
    ['circuit-breaker', ['A --> B : call [successes >= 2]', 'A : call / reject'], 'so no “success” occurs'],
    ['circuit-breaker', ['A --> B : failure [failures >= 3]', 'A --> A : failure'], 'line 5 resets “failures”'],
    ['circuit-breaker', ['A --> B : after 9 s', 'A --> C : after 2 s'], 'the arrow to C in line 5 always fires first'],
  ])('in %s, %j is reported', (id, lines, reason) => {
    const about = warningsOf(id, states('[*] --> A', ...lines)).filter((text) =>
      text.startsWith('The arrow from A to B'),
    )
    expect(about).toEqual([expect.stringContaining(reason)])
  })

  test.each([
    ['backpressure', ['A --> C : [size > 80]', 'A --> B : [size > 50]']],
    ['backpressure', ['A --> B : [size >= capacity]']],
    ['backpressure', ['A --> B : [size > low mark and size < high mark and high mark < 90]']],
    ['backpressure', ['A --> B : [size * 3 == 7 + lost]']],
    ['circuit-breaker', ['A --> C : call [calls > 3] / allow', 'C --> B : success', 'C : call / reject']],
    ['circuit-breaker', ['A --> C : after 2 s [failures > 0]', 'A --> B : after 9 s']],
    ['circuit-breaker', ['A --> C : failure [n < 0] / n -= 1', 'A --> B : failure']],
  ])('in %s, %j is not', (id, lines) => {
    expect(warningsOf(id, states('[*] --> A', ...lines))).toEqual([])
  })

  test('does not count as a way out of its state', () => {
    const text = states('[*] --> Closed', 'Closed --> Open : 5 failures', 'Open --> Closed : success')
    expect(warningsOf('circuit-breaker', text)).toContain(
      'No arrow out of Open can fire, so the machine can never leave it.',
    )
  })
})

test('no reference or solution gets a warning', () => {
  for (const { id, designSlot } of labs)
    for (const { reference, tasks } of designSlot?.all() ?? [])
      for (const text of [reference, ...tasks.map(({ solution }) => solution)])
        expect(warningsOf(id, text), text).toEqual([])
})

test('an open breaker that allows calls is reported', () => {
  const text = states(
    '[*] --> Closed',
    'Closed --> Open : failure',
    'Open --> Closed : after 5 s',
    'Open : call / allow',
  )
  expect(warningsOf('circuit-breaker', text)).toEqual([expect.stringContaining('Open always decides “allow”')])
})

test('a machine whose states make no decision is reported', () => {
  const text = states('[*] --> Calm', 'Calm --> Busy : CPU above 80%', 'Busy --> Calm : CPU below 30%')
  expect(warningsOf('autoscaling', text)).toEqual([expect.stringContaining('the result is always “hold”')])
})

test('a held lock that cannot expire is reported, and completed except in a task', () => {
  const text = states('[*] --> Free', 'Free --> Held : take the lock', 'Held --> Free : owner releases')
  expect(warningsOf('distributed-lock', text)).toEqual([expect.stringContaining('The lease cannot expire in Held')])
  expect(warningsOf('distributed-lock', applyAllQuickFixes(labNamed('distributed-lock'), text))).toEqual([])
  expect(reviewOf('distributed-lock', text + TASK_MARKER).find(({ isWarning }) => isWarning)).not.toHaveProperty('fix')
})

describe('what is drawn wins', () => {
  test('a step after the switch to Open does not replace the drawn rejection', () => {
    const text = flowchart(
      'A[Request] --> S{State?}',
      'S -->|Closed| C[Allow request] --> R{Success?}',
      'S -->|Open| T{Cooldown over?}',
      'T -->|No| B[Reject request]',
      'T -->|Yes| H[Go to half-open]',
      'R -->|No| F{5 failures?}',
      'F -->|Yes| O[Set state to open]',
    )
    const withAlert = countersOf('circuit-breaker', `${text} --> N[Send an alert]`, 'outage')
    expect(withAlert).toEqual(countersOf('circuit-breaker', text, 'outage'))
    expect(withAlert['fallback']).toBeGreaterThan(0)
  })

  test('a full token bucket does not reject, and the question about the tokens decides', () => {
    const text = flowchart(
      'A[Add a token] --> B{Bucket full?}',
      'B -->|Yes| D[Drop the extra token]',
      'B -->|No| R[Request arrives] --> E{Enough tokens available?}',
      'E -->|Yes| F[Forward]',
      'E -->|No| X[Return 429]',
    )
    const rules = reviewOf('rate-limiting', text).flatMap(({ line, runsAs }) => (runsAs ? `${line}: ${runsAs}` : []))
    expect(rules).toEqual([
      '3: never',
      '4: always',
      '5: [tokens >= cost] / tokens -= cost',
      '5: allow',
      '6: [not (tokens >= cost)]',
      '6: reject',
    ])
  })

  test('a lock works whatever the step of its renewal is called', () => {
    const named = (step: string): string =>
      stateDiagram(
        '[*] --> Free',
        'Free --> Held: acquire',
        `Held --> ${step}: start heartbeat`,
        `${step} --> Held: heartbeat sent`,
        'Held --> Free: owner releases',
        'Held --> Free: lease expires',
      )
    const [heartbeat, renewing] = ['Heartbeat', 'Renewing'].map(named)
    expect(countersOf('distributed-lock', heartbeat!, 'contention')).toEqual(
      countersOf('distributed-lock', renewing!, 'contention'),
    )
  })

  test.each([
    ['circuit-breaker', exerciseOf(labNamed('circuit-breaker'), 1), { Closed: 'A', Open: 'B', HalfOpen: 'C' }],
    ['circuit-breaker', exerciseOf(labNamed('circuit-breaker'), 1), { Closed: 'Open', Open: 'Closed' }],
    ['backpressure', exerciseOf(labNamed('backpressure'), 1), { Accepting: 'A', Pressuring: 'B', Rejecting: 'C' }],
    [
      'health-checks',
      states('[*] --> Up', 'Up --> Down : 3 failed checks', 'Down --> Up : 2 passing checks'),
      { Up: 'Green', Down: 'Red' },
    ],
  ] as const)('a diagram for %s runs alike with other names and a comment (%#)', (id, text, names) => {
    const renamed = text.replace(/\w+/g, (word) => (names as Record<string, string>)[word] ?? word)
    const commented = `${renamed}\n%% Open: allow everything after 1 s, high watermark`
    expect(countersOf(id, commented)).toEqual(countersOf(id, text))
  })
})
