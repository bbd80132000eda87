import { expect, test } from 'vitest'
import { symptoms } from '../../../../../src/app/features/site/symptoms/catalog.ts'
import {
  describeRounding,
  parseInputs,
  readFieldTexts,
  serializeInputs,
  validateField,
} from '../../../../../src/app/features/site/symptoms/inputs.ts'
import { buildScenario } from '../../../../../src/app/features/site/symptoms/scenarios.ts'
import type { SymptomField } from '../../../../../src/app/features/site/symptoms/symptom.ts'
import type { SymptomKey } from '../../../../../src/app/state/routing/symptom-routes.ts'
import { readLink } from '../../../../../src/scenario/sharing/codec.ts'
import { createCase } from './cases.ts'

const parseQuery = (key: SymptomKey, query: string) => parseInputs(symptoms[key], readFieldTexts(symptoms[key], query))

test('a value between two steps is rounded with a notice', () => {
  const capacity = symptoms['one-customer'].fields['capacity'] as SymptomField
  expect(parseQuery('one-customer', 'capacity=230').inputs).toMatchObject({ capacity: 200 })
  expect(describeRounding(capacity, '230')).toBe('Simulated as 200, the nearest multiple of 100.')
  expect(describeRounding(capacity, '200')).toBeUndefined()
})

test('values beyond the usual range are used as given, up to a limit with a reason', () => {
  expect(parseQuery('job-twice', 'lock=20min&job=12h&pause=0').inputs).toEqual({ lock: 1200, job: 43_200, pause: 0 })
  expect(parseQuery('autoscaler', 'window=100').inputs).toMatchObject({ window: 100 })
  expect(validateField(symptoms.autoscaler.fields['window'] as SymptomField, '3601')).toBe(
    'Enter a whole number from 0 to 3,600, because Kubernetes rejects a longer window.',
  )
})

test('fields accept spelled-out units, and list the valid ones', () => {
  expect(parseQuery('job-twice', 'lock=2 hours&job=3 hours').inputs).toMatchObject({ lock: 7200, job: 10_800 })
  expect(parseQuery('slow-service', 'calls=6000/min').inputs).toMatchObject({ calls: 100 })
  expect(parseQuery('job-twice', 'lock=2 MB').error).toContain('Use ms, s, min, h or d.')
})

test('inputs round-trip through a link', () => {
  const inputs = { calls: 1000, timeout: 0.3, threads: 8 }
  expect(parseQuery('slow-service', serializeInputs(inputs))).toEqual({ inputs })
  expect(readLink(`#/why/slow-service?${serializeInputs(inputs)}`, [])).toEqual({
    kind: 'symptom',
    name: 'slow-service',
  })
})

test.each(['', 'many', '0', '1000001', '1.5', '%'])('“%s” is rejected with the field’s name and range', (text) => {
  expect(parseQuery('pods-restart', `outage=${text}`)).toEqual({
    error: 'Database outage: Enter a whole number from 1 to 1,000,000.',
  })
})

test('contradictory inputs are rejected', () => {
  expect(parseQuery('two-leaders', 'nodes=3&copies=4')).toEqual({
    error: 'A quorum cannot exceed the cluster size of 3.',
  })
})

test('a value that the lab would clamp is an error', () => {
  expect(() => buildScenario(createCase('two-leaders'), { copiesNeeded: 6 })).toThrow('cannot simulate copiesNeeded=6')
  expect(() => buildScenario(createCase('bursts'), { refill: -1 })).toThrow('cannot simulate refill=-1')
})
