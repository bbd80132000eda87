import { expect, test } from 'vitest'
import { formatMetrics } from '../../src/contract/display/metric-text.ts'
import {
  fillTemplate,
  formatParams,
  formatParamValue,
  formatPartValues,
  markerLabel,
  valuesByName,
} from '../../src/contract/display/text.ts'
import { params } from './toy-diagrams.ts'
import { toyLab } from './toy-lab.ts'

const values = { rate: 8, load: 'random', hold: 2500, strict: true, breaks: 0.15, slots: 2 }

test('formats values with their unit and options by their label', () => {
  const { rate, load, hold, strict, breaks, slots } = params
  expect([
    formatParamValue(rate, 8),
    formatParamValue(hold, 2500),
    formatParamValue(breaks, 0.15),
    formatParamValue(slots, 1),
  ]).toEqual(['8/s', '2.5 s', '15%', '1 call'])
  expect([formatParamValue(load, 'even'), formatParamValue(strict, true), formatParamValue(strict, false)]).toEqual([
    'Even',
    'on',
    'off',
  ])
})

test('counts in templates omit their unit', () => {
  expect(formatParams(params, values)).toEqual({
    rate: '8/s',
    load: 'Random',
    hold: '2.5 s',
    strict: 'on',
    breaks: '15%',
    slots: '2',
  })
})

test('part values use their declared names and units', () => {
  const part = { description: 'It waits.', numbers: ['waited:ms', 'share:share', 'calls'] }
  const numbers = [0, 0, 0, 0, 1500, 0.25, 3, 0]
  expect(valuesByName(part, numbers, 4)).toEqual({ waited: 1500, share: 0.25, calls: 3 })
  expect(formatPartValues(part, numbers, 4)).toEqual({ waited: '1.5 s', share: '25%', calls: '3' })
})

test('unknown placeholders are left unchanged', () => {
  expect(fillTemplate('{taken} ≥ {slots}, {nothing}', { taken: '3', slots: '2' })).toBe('3 ≥ 2, {nothing}')
})

test('a marker label includes arguments and setting changes', () => {
  expect(markerLabel(toyLab, { at: 0, do: 'burst', with: { calls: 9 } }, values)).toBe('burst of 9')
  expect(markerLabel(toyLab, { at: 0, do: 'burst' }, values)).toBe('burst of 5')
  expect(markerLabel(toyLab, { at: 0, set: { rate: 4, load: 'even' } }, values)).toBe('rate = 4/s, load = even')
})

test.each([
  ['gave up after {n} attempts', '1', 'gave up after 1 attempt'],
  ['gave up after {n} attempts', '11', 'gave up after 11 attempts'],
  ['of {n} agents', '1', 'of 1 agent'],
  ['0 of {n} calls were slow', '1', '0 of 1 calls were slow'],
  ['client {n} writes', '1', 'client 1 writes'],
])('“%s” agrees with a count of %s', (template, n, text) => {
  expect(fillTemplate(template, { n })).toBe(text)
})

test('a metric’s note agrees with its value', () => {
  const [metric] = toyLab.metrics
  const lab = { ...toyLab, metrics: [{ ...metric!, probe: 'calls', note: 'calls in total' }] }
  const notes = [1, 2].map((calls) => formatMetrics(lab, values, { calls })[0]?.note)
  expect(notes).toEqual(['call in total', 'calls in total'])
})

test('a metric’s phrase agrees with its value', () => {
  const lab = { ...toyLab, metrics: [{ label: 'Retries', probe: 'calls', note: '', phrase: '[retry|retries] sent' }] }
  const phrases = [1, 2, NaN].map((calls) => formatMetrics(lab, values, { calls })[0]?.phrase)
  expect(phrases).toEqual(['retry sent', 'retries sent', undefined])
})
