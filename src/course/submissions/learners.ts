// Decides which entries are one learner's: first by name, then by address or student number, then by a name's other forms.
import { groupBy } from '../../base/group-by.ts'
import { quoteUntrusted } from '../../scenario/notice.ts'
import { listLogins, sortWords, toLogin, toPlainName } from './names.ts'
import { isBlank, normalizeName, type Source, type Submission } from './submission.ts'

export interface Learner {
  readonly submissions: readonly Submission[]
  /** The last source with one of the submissions. */
  readonly last: Source
  readonly hasNamesake: boolean
  /** The name for all rows, if the inputs write it in different ways. */
  readonly name?: string | undefined
  /** The entry that stands for a learner's missing answers. A roster's row comes last, because the learner did not write it. */
  readonly blank?: Submission | undefined
  readonly warnings: readonly string[]
}

interface Mention {
  readonly submission: Submission
  readonly source: Source
  readonly isInRoster: boolean
  readonly scope: string | number
  /** The key or the name. Nameless answers belong together only in their source. */
  readonly group: string
  readonly ids: readonly string[]
  readonly variant: string
  readonly words: string
}

interface Person {
  readonly mentions: readonly Mention[]
  readonly hasNamesake: boolean
  readonly isJoined?: boolean
  readonly warnings: string[]
}

/** A way to find one person in several. A person `claims` texts, and matches whoever `holds` one of them. */
interface Rule {
  readonly claims: (mention: Mention) => readonly string[]
  readonly holds: (mention: Mention) => readonly string[]
  readonly canJoin: (people: readonly Person[]) => boolean
}

export const SETTLE_NAMESAKES = 'If both are one learner’s, use --learner-by with “name” or a column’s heading.'

const differ = <Item>(items: readonly Item[], read: (item: Item) => unknown): boolean =>
  new Set(items.map(read)).size > 1

const kindOf = (id: string): string => (id.includes('@') ? 'address' : /\d/.test(id) ? 'number' : id && 'key')

function listMentions(sources: readonly Source[]): readonly Mention[] {
  return sources.flatMap((source, index) => {
    const read = source.submissions.filter(({ isSkipped }) => !isSkipped)
    const isInRoster = read.every((each) => isBlank(each) && each.scope === undefined && each.variant)
    return read.map((submission) => {
      const { name, key, ids = [], variant = '', scope = index } = submission
      return {
        submission,
        source,
        isInRoster,
        scope,
        group: normalizeName(key || name) || `${index}\n${variant}`,
        ids: ids.filter(Boolean).map(normalizeName),
        variant: normalizeName(variant),
        words: sortWords(name),
      }
    })
  })
}

/**
 * A name is one person, unless it has two addresses or student numbers, or one table or folder has it for different
 * rows or files.
 */
function groupByName(mentions: readonly Mention[], isByName: boolean): readonly Person[] {
  const idOf = ({ ids }: Mention): string => ids[0] ?? ''
  return [...groupBy(mentions, ({ group }) => group).values()].flatMap((named) => {
    const byScope = [...groupBy(named, ({ scope }) => scope).values()]
    const byKindOfId = [...groupBy(named, (each) => kindOf(idOf(each))).values()]
    const hasNamesake =
      !isByName &&
      (byScope.some((group) => differ(group, ({ variant }) => variant)) ||
        byKindOfId.some((group) => differ(group, idOf)))
    const people = groupBy(named, (each) => hasNamesake && (idOf(each) || each.variant))
    return [...people.values()].map((own) => ({ mentions: own, hasNamesake, warnings: [] }))
  })
}

/** Whether one input lists two of these people separately, or gives them different addresses or student numbers. */
function areDistinct(people: readonly Person[]): boolean {
  const idsOf = ({ mentions }: Person, kind: string): readonly string[] =>
    mentions.flatMap(({ ids }) => ids.filter((id) => kindOf(id) === kind))
  const contradict = (a: Person, b: Person): boolean =>
    a.mentions.some((one) =>
      b.mentions.some(
        (other) => one.scope === other.scope && (one.variant !== other.variant || one.words !== other.words),
      ),
    ) ||
    ['address', 'number', 'key'].some((kind) => {
      const left = idsOf(a, kind)
      const right = idsOf(b, kind)
      return left.length > 0 && right.length > 0 && !left.some((id) => right.includes(id))
    })
  return people.some((a, index) => people.slice(0, index).some((b) => contradict(a, b)))
}

function matchById(mentions: readonly Mention[]): Rule {
  // A course platform sends the mail of a whole class from one address.
  const uses = mentions.flatMap(({ ids, scope, words }) => ids.map((id) => ({ id, scope, words })))
  const shared = new Set(
    [...groupBy(uses, ({ id, scope }) => `${scope}\n${id}`).values()].flatMap((group) =>
      differ(group, ({ words }) => words) ? group[0]!.id : [],
    ),
  )
  const own = ({ ids }: Mention): readonly string[] => ids.filter((id) => !shared.has(id))
  function canJoin(people: readonly Person[]): boolean {
    const all = people.flatMap((person) => person.mentions)
    const named = all.filter(({ ids, submission }) => !ids.includes(normalizeName(submission.name)))
    // A different name is accepted only if a roster shows that the ID is personal, and nobody else has that name.
    const isConfirmed = all.some(({ isInRoster }) => isInRoster) && !people.some(({ hasNamesake }) => hasNamesake)
    return (
      !areDistinct(people) &&
      (isConfirmed || !differ(named, ({ submission }) => sortWords(toPlainName(submission.name))))
    )
  }
  return { claims: own, holds: own, canJoin }
}

function listNameRules(isByName: boolean): readonly Rule[] {
  const canJoin = (people: readonly Person[]): boolean => people.length === 2 && (isByName || !areDistinct(people))
  return [
    {
      claims: ({ submission: { name } }) => (toPlainName(name) === normalizeName(name) ? [] : [toPlainName(name)]),
      holds: ({ submission: { name } }) => [normalizeName(name)],
      canJoin,
    },
    {
      claims: ({ submission: { login } }) => (login ? [toLogin(login)] : []),
      holds: ({ submission: { name } }) => listLogins(name),
      canJoin,
    },
  ]
}

/** More would make a report too long to read. */
const MAX_LISTED_MATCHES = 3

/** Joins the people that a rule matches beyond doubt, and leaves a warning where it matches others. */
function join(people: readonly Person[], { claims, holds, canJoin }: Rule): readonly Person[] {
  const index = (textsOf: Rule['claims']) =>
    groupBy(
      people.flatMap((person) => [...new Set(person.mentions.flatMap(textsOf))].map((text) => ({ text, person }))),
      ({ text }) => text,
    )
  const holders = index(holds)
  const successors = new Map<Person, Person>()
  const current = (person: Person): Person => (successors.has(person) ? current(successors.get(person)!) : person)
  for (const [text, claimants] of index(claims)) {
    const matched = [...new Set([...claimants, ...(holders.get(text) ?? [])].map(({ person }) => current(person)))]
    if (!holders.has(text) || matched.length < 2) continue
    if (canJoin(matched)) {
      const joined = {
        mentions: matched.flatMap(({ mentions }) => mentions),
        hasNamesake: matched.some(({ hasNamesake }) => hasNamesake),
        isJoined: true,
        warnings: matched.flatMap(({ warnings }) => warnings),
      }
      for (const person of matched) successors.set(person, joined)
    } else {
      const [first, ...others] = matched.map(({ mentions }) => mentions[0]!.submission)
      const places = others.slice(0, MAX_LISTED_MATCHES).map(({ source }) => source)
      matched[0]!.warnings.push(
        `${first!.source}: ${quoteUntrusted(first!.name)} may be the learner of ${places.join(' or ')}, ` +
          `and is kept separate. ${SETTLE_NAMESAKES} Otherwise, match their rows yourself.`,
      )
    }
  }
  return [...new Set(people.map(current))]
}

/** Finds the learner of each submission. */
export function identifyLearners(sources: readonly Source[], isByName: boolean): ReadonlyMap<Submission, Learner> {
  const all = listMentions(sources)
  const order = new Map(all.map((mention, index) => [mention, index]))
  const people = [matchById(all), ...listNameRules(isByName)].reduce(join, groupByName(all, isByName))
  const learners = new Map<Submission, Learner>()
  for (const { mentions, hasNamesake, isJoined, warnings } of people) {
    const own = mentions.toSorted((a, b) => order.get(a)! - order.get(b)!)
    const blanks = own.filter(({ submission }) => isBlank(submission))
    const named = own.filter(
      ({ submission: { name, login }, ids }) => name !== login && !ids.includes(normalizeName(name)),
    )
    const learner = {
      submissions: own.map(({ submission }) => submission),
      last: own.at(-1)!.source,
      hasNamesake,
      name: isJoined ? (named.find(({ isInRoster }) => isInRoster) ?? named[0])?.submission.name : undefined,
      blank: (blanks.findLast(({ isInRoster }) => !isInRoster) ?? blanks.at(-1))?.submission,
      warnings,
    }
    for (const submission of learner.submissions) learners.set(submission, learner)
  }
  return learners
}

/** Returns the name and details of a submission's row. A name that was written differently moves to the details. */
export function labelRow({ name, details = '' }: Submission, learner?: Learner): { name: string; details: string } {
  if (learner?.name === undefined || normalizeName(learner.name) === normalizeName(name)) return { name, details }
  return { name: learner.name, details: [`Name as given: ${name}`, details].filter(Boolean).join('; ') }
}
