import { expect, test } from 'vitest'
import { endOf, fieldsOf, withFields } from '../../src/app/plan/act-fields.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { readLink, shortLinkOf } from '../../src/scenario/codec.ts'
import { interventions, paramsAt, setupOf } from '../../src/scenario/run.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { Simulation } from '../../src/sim/simulation.ts'

const labs = await loadLabs()
const gateway = labs.find(({ id }) => id === 'api-gateway')!

test.each(labs)('every act of $id runs with its numbers at either end, and comes back from its link', (lab) => {
  for (const name of Object.keys(lab.acts)) {
    const plain = { at: 100, do: name }
    const fields = fieldsOf(lab, plain)
    expect(withFields(plain, fields)).toEqual(plain)
    for (const side of fields.length > 0 ? (['min', 'max'] as const) : []) {
      const sized = fields.map((field) =>
        field.param.kind === 'number' ? { ...field, value: field.param[side] } : field,
      )
      const scenario = { ...presetScenario(lab), acts: [withFields(plain, sized)] }
      const read = readLink(shortLinkOf({ scenario, breakpoints: [] }, lab), labs)
      expect(read).toMatchObject({ shared: { scenario }, faults: [] })
      const run = new Simulation(setupOf(lab, scenario))
      run.plan(interventions(lab, scenario))
      run.advance({ time: 300, event: Infinity })
      expect(run.acted).toBe(1)
    }
  }
})

test('a flood has a size, and the act that stops it has none', () => {
  expect(fieldsOf(gateway, { do: 'forge' })).toMatchObject([{ name: 'forgedRate', value: 1500 }])
  expect(fieldsOf(gateway, { do: 'calm' })).toEqual([])
})

test('settings end with the values before them, an event with its opposite if it has one', () => {
  const acts = [10, 20].map((noisyRate) => ({ at: noisyRate * 100, set: { noisyRate } }))
  const before = paramsAt(gateway, { ...presetScenario(gateway), acts }, 1500)
  expect(endOf(gateway, { do: 'break' }, before)).toEqual({ set: { backend3: 'healthy' } })
  expect(endOf(labs.find(({ id }) => id === 'split-brain')!, { do: 'part' }, {})).toEqual({ do: 'heal' })
  expect(endOf(gateway, { set: { noisyRate: 500 } }, before)).toEqual({ set: { noisyRate: 10 } })
  expect(endOf(gateway, { do: 'newKey' }, before)).toBeUndefined()
})
