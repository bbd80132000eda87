import { expect, test } from 'vitest'
import {
  applyActionFields,
  getRevertAction,
  listActFields,
  withImpliedSettings,
} from '../../../../../src/app/features/play/plan/act-fields.ts'
import { describeAct } from '../../../../../src/contract/display/text.ts'
import { loadLabs } from '../../../../../src/labs/catalog.ts'
import { paramsAt, simulationSetup, toInterventions } from '../../../../../src/scenario/run.ts'
import { presetScenario } from '../../../../../src/scenario/scenario.ts'
import { encodeShortLink, readLink } from '../../../../../src/scenario/sharing/codec.ts'
import { Simulation } from '../../../../../src/sim/simulation.ts'

const labs = await loadLabs()
const labNamed = (name: string) => labs.find(({ id }) => id === name)!
const gateway = labNamed('api-gateway')

test.each(labs)('every action of $id runs at its argument limits and round-trips through a link', (lab) => {
  for (const name of Object.keys(lab.acts)) {
    const plain = { at: 100, do: name }
    const fields = listActFields(lab, plain)
    expect(applyActionFields(plain, fields)).toEqual(plain)
    for (const side of fields.length > 0 ? (['min', 'max'] as const) : []) {
      const sized = fields.map((field) =>
        field.param.kind === 'number' ? { ...field, value: field.param[side] } : field,
      )
      const scenario = { ...presetScenario(lab), acts: [applyActionFields(plain, sized)] }
      const read = readLink(encodeShortLink({ scenario, breakpoints: [] }, lab), labs)
      expect(read).toMatchObject({ shared: { scenario }, errors: [] })
      const run = new Simulation(simulationSetup(lab, scenario))
      run.plan(toInterventions(lab, scenario))
      run.advance({ time: 300, event: Infinity })
      expect(run.acted).toBe(1)
    }
  }
})

test('a flood has an editable size, and the action that stops it does not', () => {
  expect(listActFields(gateway, { do: 'forge' })).toMatchObject([{ name: 'forgedRate', value: 1500 }])
  expect(listActFields(gateway, { do: 'calm' })).toEqual([])
})

test('a setting change ends by restoring the old values, and an event by its opposite action', () => {
  const acts = [10, 20].map((noisyRate) => ({ at: noisyRate * 100, set: { noisyRate } }))
  const before = paramsAt(gateway, { ...presetScenario(gateway), acts }, 1500)
  expect(getRevertAction(gateway, { do: 'break' }, before)).toEqual({ set: { backend3: 'healthy' } })
  expect(getRevertAction(labNamed('split-brain'), { do: 'part' }, {})).toEqual({ do: 'heal' })
  expect(getRevertAction(gateway, { set: { noisyRate: 500 } }, before)).toEqual({ set: { noisyRate: 10 } })
  expect(getRevertAction(gateway, { do: 'newKey' }, before)).toBeUndefined()
})

test('a crash ends by restarting the same node, and every ending action exists', () => {
  expect(getRevertAction(labNamed('gossip'), { do: 'crash', with: { node: 7 } }, {})).toEqual({
    do: 'restart',
    with: { node: 7 },
  })
  expect(getRevertAction(labNamed('split-brain'), { do: 'part', with: { sides: 3 } }, {})).toEqual({ do: 'heal' })
  expect(labs.flatMap(({ acts }) => Object.values(acts).filter(({ endedBy }) => endedBy && !acts[endedBy]))).toEqual([])
})

test.each([
  ['health-checks', 'kill', { replica: 4 }, 'process killed (pod: orders-2)'],
  ['health-checks', 'cut', { service: 0, dependency: 2 }, 'service disconnected (service: Auth, dependency: Cache)'],
  ['split-brain', 'part', { sides: 10 }, 'partition (isolated nodes: B D)'],
  ['split-brain', 'part', {}, 'partition (isolated nodes: up to half, including the leader)'],
  ['split-brain', 'link', { oneWay: 1 }, 'link A–C (one way)'],
  ['gossip', 'crash', { node: 17 }, 'crash (node: n17)'],
])('in %s, action %s names its target as the view does', (lab, name, numbers, words) => {
  expect(describeAct(labNamed(lab), { at: 0, do: name, with: numbers }, {})).toBe(words)
})

test('scheduling a library change applies its defaults', () => {
  const lab = labNamed('circuit-breaker')
  const { set } = withImpliedSettings(lab, { at: 0, set: { profile: 'resilience4j' } }, presetScenario(lab).params)
  expect(set).toMatchObject({ profile: 'resilience4j', openWait: 60_000 })
})
