import type { AnyLab } from '../../src/contract/lab.ts'
import type { Params, ParamValue, ParamValues } from '../../src/contract/param.ts'
import type { Importer, Search } from '../../src/contract/tools.ts'
import { searchForViolation } from '../../src/experiment/search.ts'
import { sampleSize } from '../sample.ts'
import { findDuplicates, findInvalidValues } from './declarations.ts'
import type { ContractRule } from './rule.ts'

const searchesOf = (lab: AnyLab): readonly Search<Params>[] => lab.searches ?? []
const importersOf = (lab: AnyLab): readonly Importer<Params>[] => lab.importers ?? []

/** Number of search runs for settings that must have no violation. */
const MAX_RUNS = sampleSize(50, 200)

/** Malformed input on which importers must not throw. */
const malformedInputs = [
  '',
  ' ',
  '\u0000',
  '{',
  '[1,',
  '- - -',
  '---\n...\n',
  'a: &a [*a, *a]',
  '<script>alert(1)</script>',
  '1,2\n3',
]

function* runSearch(lab: AnyLab, search: Search<Params>, runs: number, set: object): Iterable<string> {
  const values = set as ParamValues
  for (const result of searchForViolation(lab, search, values, 1, runs))
    if (result.found) yield `after ${result.runs} runs`
}

export const searchAndImportRules: readonly ContractRule[] = [
  {
    name: 'searches refer only to declared keys',
    *violations({ lab }) {
      for (const key of findDuplicates(searchesOf(lab).map(({ key }) => key))) yield `the search ${key} is duplicated`
      for (const { key, part, acts, varies, runs, until, finds, findsNone } of searchesOf(lab)) {
        if (!lab.partRegistry.names.includes(part)) yield `${key} searches for the unknown part ${part}`
        for (const act of acts) if (!Object.hasOwn(lab.acts, act)) yield `${key} uses the unknown act ${act}`
        for (const [name, values] of Object.entries(varies as Readonly<Record<string, readonly ParamValue[]>>)) {
          if (values.length < 2) yield `${key} varies ${name} over fewer than two values`
          for (const value of values) yield* findInvalidValues(lab, { [name]: value }, key)
        }
        yield* findInvalidValues(lab, finds, `${key} finds`)
        yield* findInvalidValues(lab, findsNone, `${key} finds none`)
        if (!(runs >= 1 && until > 0)) yield `${key} has no runs or no duration`
      }
    },
  },
  {
    name: 'each search finds a violation with unsafe settings and none with safe settings',
    *violations({ lab }) {
      for (const search of searchesOf(lab)) {
        const [first] = runSearch(lab, search, search.runs, search.finds)
        if (first === undefined) yield `${search.key} finds nothing in ${search.runs} runs`
        for (const where of runSearch(lab, search, Math.min(search.runs, MAX_RUNS), search.findsNone))
          yield `${search.key} finds a violation ${where} with safe settings`
      }
    },
  },
  {
    name: 'importers return valid settings and never throw',
    async *violations({ lab }) {
      for (const key of findDuplicates(importersOf(lab).map(({ key }) => key)))
        yield `the importer ${key} is duplicated`
      for (const { key, example, read } of importersOf(lab)) {
        const input = await read(example)
        if ('failed' in input) yield `${key} cannot read its own example: ${input.failed}`
        else {
          if (Object.keys(input.set).length === 0) yield `the example of ${key} sets nothing`
          yield* findInvalidValues(lab, input.set, `the example of ${key}`)
        }
        for (const text of malformedInputs) {
          const result = await read(text)
          if ('failed' in result) {
            if (!/^[A-Z].*\.$/.test(result.failed))
              yield `${key} returns an error that is not a full sentence: ${result.failed}`
          } else yield* findInvalidValues(lab, result.set, `${key}, with input ${JSON.stringify(text)},`)
        }
      }
    },
  },
]
