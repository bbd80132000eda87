import type { Challenge } from '../../src/contract/challenge.ts'
import { isFreePlay } from '../../src/contract/example.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { Params } from '../../src/contract/param.ts'
import type { PlannedAct, Preset } from '../../src/contract/preset.ts'
import { loadLab } from '../../src/labs/catalog.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { labIdInLink, readLink } from '../../src/scenario/sharing/codec.ts'
import { validateScenario } from '../../src/scenario/validate.ts'
import { defaultsOf, findDuplicates, findInvalidValues } from './declarations.ts'
import type { ContractRule } from './rule.ts'

const presetsOf = (lab: AnyLab): readonly Preset<Params>[] => lab.presets
const challengesOf = (lab: AnyLab): readonly Challenge<Params>[] => lab.challenges

/** Returns the validation errors for these acts and settings. */
function* findScenarioErrors(lab: AnyLab, acts: readonly PlannedAct[], set: object, where: string): Iterable<string> {
  const first = presetScenario(lab)
  const { errors, adjustments } = validateScenario(
    { ...first, params: { ...(defaultsOf(lab) as object), ...set }, acts },
    lab,
  )
  for (const error of [...errors, ...adjustments]) yield `${where}: ${error}`
}

function* unknownParts(lab: AnyLab, names: readonly string[], where: string): Iterable<string> {
  for (const name of names) if (!lab.partRegistry.names.includes(name)) yield `${where} names the unknown part ${name}`
}

/** Every target of a link in Markdown or HTML. */
const listLinkTargets = (lesson: string): readonly string[] =>
  [...lesson.matchAll(/\]\(([^)\s]*)[^)]*\)|href="([^"]*)"|^\[[^\]]+\]:\s*(\S+)/gm)].map(
    ([, a, b, c]) => a ?? b ?? c ?? '',
  )

export const teachingRules: readonly ContractRule[] = [
  {
    name: 'presets are valid scenarios with unique keys',
    *violations({ lab }) {
      for (const key of findDuplicates(presetsOf(lab).map(({ key }) => key))) yield `the preset ${key} is duplicated`
      for (const { key, params, acts, seed, shows, fault: error = [] } of presetsOf(lab)) {
        yield* findInvalidValues(lab, params, `the preset ${key}`)
        yield* findScenarioErrors(lab, acts, params, `the preset ${key}`)
        if (!Number.isSafeInteger(seed) || seed < 0) yield `the preset ${key} has no valid seed`
        for (const name of error)
          if (name !== undefined && !Object.hasOwn(lab.acts, name))
            yield `the preset ${key} has the unknown fault ${name}`
        // A healthy system may take no transition. The tests of Play and of the examples check that a diagram reacts.
        if (!isFreePlay(lab, key) && Object.keys(shows.parts).length === 0)
          yield `the preset ${key} declares no expected parts`
        yield* unknownParts(lab, Object.keys(shows.parts), `the preset ${key}`)
      }
    },
  },
  {
    name: 'challenges refer only to declared keys, and their solutions do not change fixed settings',
    *violations({ lab }) {
      for (const key of findDuplicates(challengesOf(lab).map(({ key }) => key)))
        yield `the challenge ${key} is duplicated`
      for (const { key, fixed, solution, acts, seeds, goals } of challengesOf(lab)) {
        yield* findInvalidValues(lab, fixed, `the challenge ${key}`)
        yield* findInvalidValues(lab, solution, `the solution of ${key}`)
        yield* findScenarioErrors(lab, acts, { ...fixed, ...solution }, `the challenge ${key}`)
        for (const name of Object.keys(solution))
          if (name in fixed) yield `the solution of ${key} sets ${name}, which is fixed`
        if (seeds.length < 3 || new Set(seeds).size < seeds.length) yield `${key} is not measured over several seeds`
        if (goals.length === 0) yield `${key} has no goal`
        for (const { probe, atMost, atLeast } of goals) {
          if (!Object.hasOwn(lab.probes, probe)) yield `${key} has a goal on the unknown probe ${probe}`
          if (atMost === undefined && atLeast === undefined) yield `a goal of ${key} has no bound`
        }
      }
    },
  },
  {
    name: 'invariants and exporters have unique keys',
    *violations({ lab }) {
      for (const list of [lab.invariants, lab.exporters]) {
        for (const key of findDuplicates(list.map(({ key }: { readonly key: string }) => key)))
          yield `the key ${key} is duplicated`
      }
    },
  },
  {
    name: 'every link of the lesson resolves',
    async *violations({ lab, lesson }) {
      if (lesson.trim() === '') yield 'there is no lesson'
      for (const target of listLinkTargets(lesson)) {
        if (/^https:\/\/[a-z0-9.-]+\.[a-z]+(\/\S*)?$/i.test(target)) continue
        if (!target.startsWith('#/')) yield `${target} is not a lab link or an HTTPS URL`
        const other = await loadLab(labIdInLink(target) ?? '')
        const read = readLink(target, other ? [lab, other] : [lab])
        if (read.kind === 'unknown') yield `${target} names an unknown lab`
        if (read.kind === 'lab') for (const notice of read.notices) yield `${target}: ${notice}`
      }
    },
  },
]
