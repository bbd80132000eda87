import { describe, expect, test } from 'vitest'
import {
  addNode,
  relabelNode,
  removeNode,
  setEdge,
} from '../../../../src/app/features/design/pickers/flowchart-edits.ts'
import { formatRule, joinGuard, splitGuard } from '../../../../src/app/features/design/pickers/rule-draft.ts'
import {
  removeState,
  renameState,
  setDecision,
  setInitialState,
  setRule,
  setTransition,
} from '../../../../src/app/features/design/pickers/state-edits.ts'
import type { FlowchartParts, StateParts } from '../../../../src/contract/design-parts.ts'
import { stateDiagram } from '../../../../src/design/design-slot.ts'
import { circuitBreaker } from '../../../../src/labs/circuit-breaker/lab.ts'
import { tasks } from '../../../../src/labs/circuit-breaker/lesson/tasks.ts'
import { rateLimiting } from '../../../../src/labs/rate-limiting/lab.ts'
import { toMermaid } from '../../../../src/machine/mermaid.ts'

describe('state diagram edits', () => {
  const slot = circuitBreaker.designSlot!
  const partsOf = (text: string) => slot.review(text).parts as StateParts
  const stateOf = (text: string, name: string) => partsOf(text).nodes.find((node) => node.name === name)!
  const text = stateDiagram(
    '%% setpoint: 2',
    '[*] --> Closed : / n = 0',
    'Closed --> Open : too many errors',
    'Open --> HalfOpen : after 5 s',
    'HalfOpen --> Blocked : failure',
  )

  test('each state reports its decision, also one that comes from its name', () => {
    expect(partsOf(text).nodes.map(({ name, decides }) => `${name}: ${decides}`)).toEqual([
      'Closed: allow',
      'Open: reject',
      'HalfOpen: reject or allow',
      'Blocked: allow',
    ])
  })

  test('an informal arrow opens with the rule that it runs as', () => {
    expect(formatRule(partsOf(text).arrows[0]!.rule!)).toBe('failure [recent failures >= failuresToOpen]')
  })

  test('a chosen decision replaces the earlier one and overrides the name', () => {
    const allows = setDecision(text, slot, stateOf(text, 'Open'), 'allow')
    expect(stateOf(allows, 'Open').decides).toBe('allow')
    expect(setDecision(allows, slot, stateOf(allows, 'Open'), 'reject')).toBe(`${text}\n  Open : call / reject`)
  })

  test('a guarded rule runs before the decision, and an update before both', () => {
    const guarded = setRule(text, slot, stateOf(text, 'Open'), undefined, {
      event: 'call',
      guard: 'calls > 9',
      actions: ['allow'],
    })
    const updated = setRule(guarded, slot, stateOf(guarded, 'Open'), undefined, {
      event: 'call',
      guard: '',
      actions: ['n += 1'],
    })
    expect(stateOf(updated, 'Open').rules.map(formatRule)).toEqual([
      'call / n += 1',
      'call [calls > 9] / allow',
      'call / reject',
    ])
  })

  test('a removed rule does not return from the name', () => {
    const state = stateOf(text, 'HalfOpen')
    expect(stateOf(setRule(text, slot, state, state.rules[0], undefined), 'HalfOpen').decides).toBe('allow')
  })

  test('removing the only arrow to a state keeps the state', () => {
    const parts = partsOf(text)
    const edited = partsOf(setTransition(text, parts, parts.arrows[2], undefined))
    expect(edited.arrows).toHaveLength(2)
    expect(edited.nodes.map(({ name }) => name)).toContain('Blocked')
  })

  test('removing a state removes its arrows, but not states with a similar name', () => {
    const { arrows, nodes } = partsOf(removeState(text, partsOf(text), 'Open'))
    expect(nodes.map(({ name }) => name)).toEqual(['Closed', 'HalfOpen', 'Blocked'])
    expect(arrows.map(({ from }) => from)).toEqual(['HalfOpen'])
  })

  test('renaming leaves labels alone, and a new initial state keeps the initial values', () => {
    expect(renameState('A --> Open : Open it\nOpen : call / reject', 'Open', 'Off')).toBe(
      'A --> Off : Open it\nOff : call / reject',
    )
    expect(setInitialState(text, partsOf(text), 'Open')).toContain('[*] --> Open : / n = 0')
  })

  test.each([
    'calls >= 3 and valid',
    'a > 1 or b > 2',
    'successes + failures >= min(a, 3)',
    '(a > 1) * 2 > b',
    'a != 2',
  ])('the guard “%s” survives the pickers', (guard) => expect(joinGuard(splitGuard(guard))).toBe(guard))
})

test.each(['stateDiagram-v2\n[*] --> A\nLoose : call / reject', 'flowchart TD\nA --> B\nC[Loose]'])(
  '%j is drawn with its unconnected node',
  (text) => {
    expect(toMermaid(circuitBreaker.designSlot!.install(text).partRegistry.diagrams.design).text).toContain('Loose')
  },
)

test.each(['012', '021', '102', '120', '201', '210'])(
  'the arrows of task 1.2 can be added in the order %s',
  (order) => {
    const { review } = circuitBreaker.designSlot!
    const edges = [
      { from: 'Failing', to: 'Waited', label: 'Yes' },
      { from: 'Waited', to: 'Probe', label: 'Yes' },
      { from: 'Waited', to: 'Fallback', label: 'No' },
    ]
    let text = String(tasks[1]!.starter['design'])
    for (const index of order) {
      text = setEdge(text, review(text).parts as FlowchartParts, undefined, edges[Number(index)]!)
      expect(review(text).diagnostics.filter(({ severity }) => severity === 'stops')).toEqual([])
    }
    expect(review(text).diagnostics.filter(({ severity }) => severity !== 'note')).toEqual([])
    expect(review(text).parts?.arrows).toHaveLength(6)
  },
)

describe('flowchart edits', () => {
  const slot = rateLimiting.designSlot!
  const partsOf = (text: string) => slot.review(text).parts as FlowchartParts
  const flowchart = (...lines: readonly string[]): string => ['flowchart TD', '%% setpoint: 2', ...lines].join('\n  ')
  const rest = ['Few -->|No| Stop[reject]', 'style Stop fill:#f00']
  const text = flowchart('Start --> Few{requests < 5?} -->|Yes| Go[allow]', ...rest)
  const parts = partsOf(text)

  test('changing one edge of a chain keeps its nodes and all other lines', () => {
    expect(setEdge(text, parts, parts.arrows[1], { from: 'Few', to: 'Stop', label: 'Yes' })).toBe(
      flowchart('Start --> Few{requests < 5?}', 'Few -->|Yes| Stop', 'Go[allow]', ...rest),
    )
  })

  test('a step is inserted on an edge, and removing it joins its neighbours again', () => {
    const added = addNode(text, parts, { kind: 'step', label: 'tokens = min(tokens, capacity)' }, parts.arrows[0])
    const next = partsOf(added)
    const step = next.nodes.find(({ name }) => name === 'Step1')!
    expect(step.actions).toEqual(['tokens = min(tokens, capacity)'])
    const routes = ({ arrows }: FlowchartParts) => arrows.map(({ from, to }) => `${from} ${to}`)
    expect(routes(next)).toEqual(['Start Step1', 'Step1 Few', 'Few Go', 'Few Stop'])
    expect(routes(partsOf(removeNode(added, next, step)))).toEqual(routes(parts))
  })

  test('a node gets another decision', () => {
    const go = parts.nodes.find(({ name }) => name === 'Go')!
    expect(partsOf(relabelNode(text, parts, go, 'reject')).nodes.find(({ name }) => name === 'Go')?.decides).toBe(
      'reject',
    )
  })
})
