import { expect, test } from 'vitest'
import { stateDiagram } from '../../src/design/design-slot.ts'
import { loadLab } from '../../src/labs/catalog.ts'

const { review } = (await loadLab('circuit-breaker'))!.designSlot!

test('one note names every unreachable state', () => {
  const { diagnostics } = review(stateDiagram('[*] --> A', 'B : call / reject', 'C : call / reject'))
  expect(diagnostics.at(-1)?.message).toBe('B and C are unreachable from the initial state.')
})

test.each([
  [['A --> B : failure / pause = 2 * pause', 'B --> A : after pause'], 'starts at zero and stays there'],
  [['A --> B : failure / pause = 2 s', 'B --> A : after 1 s'], 'has no effect'],
  [['A --> B : failure / trips++', 'B --> A : after 1 s'], undefined],
  [['A --> B : failure / pause += 1 s', 'B --> A : after pause'], undefined],
  [['A --> B : failure / pause = openWait', 'B --> A : after pause'], undefined],
  [['A --> B : failure / trips++, pause = trips * 1 s', 'B --> A : after pause'], undefined],
  [['state C <<choice>>', 'A --> C : failure [now > since] / since = now', 'C --> B : [failures > 1]'], undefined],
])('the variables of %j get the note: %s', (lines, note) => {
  const notes = review(stateDiagram('[*] --> A', ...lines)).diagnostics.filter(({ variable }) => variable)
  expect(notes.map(({ message }) => message)).toEqual(note ? [expect.stringContaining(note)] : [])
})

test('a flowchart’s variable is not called unused while its question has no arrows', () => {
  const lines = ['Request --> Call[allow]', 'Waited{now - lastProbe >= 2 s?}', 'Probe[lastProbe = now] --> Call']
  const { diagnostics, runs } = review(['flowchart TD', ...lines].join('\n'))
  expect([runs, diagnostics.filter(({ variable }) => variable)]).toEqual([true, []])
})
