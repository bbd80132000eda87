import { expect, test } from 'vitest'
import { designDriver } from '../../src/labs/circuit-breaker/design/driver.ts'

function read(...lines: readonly string[]) {
  const { design, diagnostics } = designDriver.read(['flowchart TD', '%% setpoint: 1', ...lines].join('\n'))
  const states = design?.states.map(({ arrows, label, name }) => ({ name, label, to: arrows.map(({ to }) => to) }))
  return { states, messages: diagnostics.map(({ message }) => message) }
}

test.each([
  ['A --> B; B --> C[allow]', ['A --> B', 'B --> C[allow]']],
  ['A>start] --> B[allow]', ['A[start] --> B[allow]']],
  ['A --x B[allow]', ['A --> B[allow]']],
  ['A --> B@{ shape: rect, label: "allow" }', ['A --> B[allow]']],
  [
    'A --> B{in flight >= 10?}; B -->|Yes| C[reject]; B -- No --> D[allow]',
    ['A --> B{in flight >= 10?}', 'B -->|Yes| C[reject]', 'B -->|No| D[allow]'],
  ],
])('the Mermaid line “%s” is read like its plain form', (line, plain) => {
  expect(read(line).states?.length).toBeGreaterThan(1)
  expect(read(line)).toEqual(read(...plain))
})

test('an edge without an arrowhead runs with a note, and one with two is an error', () => {
  const undirected = read('A --- B[allow]')
  expect(undirected.states).toEqual(read('A --> B[allow]').states)
  expect(undirected.messages).toContain('An edge without an arrowhead is followed from left to right.')
  expect(read('A <--> B')).toEqual({ states: undefined, messages: [expect.stringContaining('one direction')] })
})

test.each([
  ['A(check (again)) --> B', 'check (again)'],
  ['A[/input/] --> B', '/input/'],
  ['A[a [b] --> B', 'a [b'],
])('the saved line “%s” keeps its label', (line, label) => {
  expect(read(line).states).toContainEqual(expect.objectContaining({ name: 'A', label }))
})

test.each([
  ['in flight >= probes', '{inFlight} ≥ {probes}', '{inFlight} < {probes}'],
  ['in flight < 3', '{inFlight} < 3', '{inFlight} ≥ 3'],
  ['probes > 0', 'probes > 0', 'probes ≤ 0'],
  ['probes and in flight > probes', 'probes and {inFlight} > {probes}', 'not (probes and {inFlight} > {probes})'],
])('the arrows of the question “%s” are explained by “%s” and “%s”', (question, yes, no) => {
  const lines = ['flowchart TD', `A --> B{${question}?}`, 'B -->|Yes| C[reject]', 'B -->|No| D[allow]']
  const { arrows } = designDriver.read(lines.join('\n')).design!.states.find(({ name }) => name === 'B')!
  expect(arrows.map(({ condition }) => condition)).toEqual([yes, no])
})
