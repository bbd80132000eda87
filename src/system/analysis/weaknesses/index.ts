import { formatList } from '../../../base/word-list.ts'
import type { ParamValues } from '../../../contract/param.ts'
import type { Finding, Weakness, WeaknessRules } from '../../../contract/system/weakness.ts'
import { describeGuess, findGuessesBehind } from '../../format/assumptions.ts'
import { type Guess, guessesOf } from '../../format/guesses.ts'
import { linkName } from '../../mechanisms/names.ts'
import type { System } from '../../model/system.ts'
import { plainTitle } from '../../model/titles.ts'
import { type Explanation, explain } from './explain.ts'
import { kinds } from './kinds.ts'
import { createOutline } from './outline.ts'

/** A title names this many parts, and counts more. */
const MAX_NAMED = 2

interface Member<Found> extends Explanation {
  readonly finding: Found
  readonly guesses: readonly Guess[]
}

const distinct = <Item>(items: readonly Item[]): readonly Item[] => [...new Set(items)]

function toWeakness<Found extends Finding>(members: readonly Member<Found>[]): Weakness<Found> {
  const { kind, premises, remedy } = members[0]!
  const { advice, assumedTitle, noun = 'services', prevalence = 'specific', settings, title } = kinds[kind]
  const parts = distinct(members.map(({ part }) => part))
  const isAssumed = members.some((member) => member.premises.length > 0)
  // Whether a call is required decides whether a fault behind it does any harm.
  const guesses = members.flatMap((member) => member.guesses)
  const needed = guesses.filter(({ name, value }) => name === 'optional' && !value)
  const required =
    needed.length > 0 && parts.length > 1 ? ['requests need every call involved'] : needed.map(describeGuess)
  return {
    kind,
    title: (isAssumed ? assumedTitle : title)
      .replace(/\{(\w+)\|(\w+)\}/, parts.length > 1 ? '$2' : '$1')
      .replace('{parts}', () => (parts.length > MAX_NAMED ? `${parts.length} ${noun}` : formatList(parts))),
    advice,
    parts,
    findings: distinct(members.map(({ finding }) => finding)),
    isAssumed,
    assumptions: distinct([...premises, ...required, ...guesses.map(describeGuess)]),
    prevalence,
    remedy,
    settings,
  }
}

export function createWeaknessRules({ planOf, spec }: System, params: ParamValues): WeaknessRules {
  const plan = planOf(params)
  const { edges, queues, services } = plan
  const all = guessesOf(spec, params)
  const guessesBehind = ({ bottleneck, fault }: Pick<Finding, 'fault' | 'bottleneck'>): readonly Guess[] =>
    all.length > 0 ? findGuessesBehind(spec, params, fault, bottleneck) : []
  const part = (key: string, title: string, service: number) => ({ key, title, service: services[service]!.name })
  return {
    outline: createOutline(plan, all),
    parts: [
      ...services.map((service) => part(service.name, plainTitle(service), service.index)),
      ...queues.map((queue) => part(queue.name, `the queue ${plainTitle(queue)}`, queue.consumer)),
      ...edges.map((edge) => part(edge.key, `the call ${linkName(plan, edge)}`, edge.to)),
    ],
    listAssumptions: (finding) => guessesBehind(finding).map(describeGuess),
    group(findings) {
      const members = findings.flatMap((finding) => {
        const guesses = guessesBehind(finding)
        return explain(plan, finding, guesses).map((explanation) => ({ ...explanation, finding, guesses }))
      })
      // What the system declares is never counted together with what is guessed.
      const groupOf = ({ kind, premises }: Explanation): string =>
        `${kind} ${kinds[kind].prevalence !== 'inherent' && premises.length > 0}`
      return distinct(members.map(groupOf)).map((id) => toWeakness(members.filter((member) => groupOf(member) === id)))
    },
  }
}
