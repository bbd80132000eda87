// Decides which entries are one learner's: first by ID or email address, and then by name.
import { groupBy } from '../../base/group-by.ts'
import { quoteUntrusted } from '../../scenario/notice.ts'
import { listSpellings, sortWords } from './names.ts'
import { isBlank, normalizeName, type Source, type Submission } from './submission.ts'

export interface Learner {
  readonly name: string
  /** The identifiers that no other learner has. */
  readonly ids: readonly string[]
  readonly submissions: readonly Submission[]
  /** The last source with one of the submissions. */
  readonly last: Source
  readonly isInRoster: boolean
  readonly hasNamesake: boolean
  /** The entry that stands for a learner's missing answers. A roster's row comes last, because the learner did not write it. */
  readonly blank?: Submission | undefined
}

/** One submission, with what it says about its learner in a form that can be compared. */
interface Mention {
  readonly submission: Submission
  readonly source: Source
  readonly isInRoster: boolean
  readonly scope: string | number
  readonly name: string
  /** The name in any order. It is empty if an ID stands in for the name. */
  readonly words: string
  readonly ids: readonly string[]
  readonly variant: string
}

type Person = readonly Mention[]

export const SETTLE_NAMESAKES = 'If both are one learner’s, use --learner-by with “name” or a column’s heading.'

const differ = <Item>(items: readonly Item[], read: (item: Item) => unknown): boolean =>
  new Set(items.map(read).filter(Boolean)).size > 1

function indexBy(mentions: readonly Mention[], textsOf: (mention: Mention) => readonly string[]) {
  const uses = mentions.flatMap((mention) => textsOf(mention).map((text) => ({ text, mention })))
  return [...groupBy(uses, ({ text }) => text)].map(([text, own]) => ({ text, holders: own.map((use) => use.mention) }))
}

function listMentions(source: Source, index: number): readonly Mention[] {
  const read = source.submissions.filter(({ isSkipped }) => !isSkipped)
  const isInRoster = read.every((each) => isBlank(each) && each.isRow && each.scope === undefined)
  return read.map((submission) => {
    const { id = '', variant = '', scope = index } = submission
    const name = normalizeName(submission.name)
    const ids = [...new Set([id, ...(submission.ids ?? [])].filter(Boolean).map(normalizeName))]
    const words = ids.includes(name) ? '' : sortWords(name)
    return { submission, source, isInRoster, scope, name, words, ids, variant: normalizeName(variant) }
  })
}

/** A tutor's address or a course's number comes with several names. So does an ID whose owner spells a name in two ways. */
function isPersonal(id: string, holders: readonly Mention[], isByName: boolean): boolean {
  if (!isByName && holders.some(({ submission }) => normalizeName(submission.id ?? '') === id)) return true
  const listed = holders.filter(({ isInRoster }) => isInRoster)
  return !differ(listed.length > 0 ? listed : holders, ({ words }) => words)
}

/** Nobody has two unrelated values of one of these kinds. */
const ID_KINDS: readonly ((mention: Mention) => readonly string[])[] = [
  ({ submission: { key, login, id = '' } }) => (key || login ? [normalizeName(id)] : []),
  ({ ids }) => ids.filter((id) => id.includes('@')),
  ({ ids, submission: { platformId } }) => ids.filter((id) => !id.includes('@') && id !== platformId?.toLowerCase()),
]

const haveOtherIds = (people: readonly Person[]): boolean =>
  ID_KINDS.some((read) => {
    const [first = [], ...others] = people.map((own) => own.flatMap(read)).filter(({ length }) => length > 0)
    return others.some((ids) => !ids.some((id) => first.includes(id)))
  })

/** Whether one table, list or folder has two of these people in entries that differ. */
function areListedApart(people: readonly Person[]): boolean {
  const entries = people.flatMap((person) => person.map((mention) => ({ ...mention, person })))
  return [...groupBy(entries, ({ scope }) => scope).values()].some(
    (own) => differ(own, ({ person }) => person) && differ(own, ({ variant, words }) => `${variant}\n${words}`),
  )
}

/** Returns each mention's person, and the groups of mentions that matched but could not be joined. */
function findPeople(mentions: readonly Mention[], isByName: boolean) {
  const personOf = new Map<Mention, Person>(mentions.map((mention) => [mention, [mention]]))
  const doubts: (readonly Mention[])[] = []
  function join(textsOf: (mention: Mention) => readonly string[], canJoin = (_: readonly Person[]) => true): void {
    for (const { holders } of indexBy(mentions, textsOf)) {
      const people = [...new Set(holders.map((mention) => personOf.get(mention)!))]
      const joined = people.flat()
      if (people.length === 1 || canJoin(people)) for (const mention of joined) personOf.set(mention, joined)
      else doubts.push(holders)
    }
  }
  const rosters = indexBy(mentions, ({ isInRoster, scope }) => (isInRoster ? [`${scope}`] : []))
  const rosterNames = rosters.map(({ holders }) => new Set(holders.map(({ words }) => words)))
  // A learner may type a classmate's address, but cannot mistype a platform's ID.
  const areClassmates = (all: readonly Mention[]): boolean =>
    !all.some(({ submission }) => submission.login) &&
    rosterNames.some((names) => differ(all, ({ words }) => names.has(words) && words))
  const canJoinById = (people: readonly Person[]): boolean => !haveOtherIds(people) && !areClassmates(people.flat())
  const canJoinByName = (people: readonly Person[]): boolean =>
    isByName || !(haveOtherIds(people) || areListedApart(people))

  // The answers of one row or file. Those without a name belong together only in their source.
  join(({ name, scope, variant, ids }) => [JSON.stringify([name || scope, variant, ids])])
  join(({ submission: { key } }) => (key ? [normalizeName(key)] : []))
  join(({ ids }) => ids, canJoinById)
  join(({ name }) => (name ? [name] : []), canJoinByName)
  join(({ name }) => listSpellings(name), canJoinByName)
  return { personOf, doubts: doubts.filter((holders) => differ(holders, (mention) => personOf.get(mention))) }
}

function describeDoubt([first, ...others]: readonly Mention[], personOf: ReadonlyMap<Mention, Person>): string {
  const other = others.find(({ name }) => name !== first!.name)!
  const subject = `${first!.submission.source}: ${quoteUntrusted(first!.submission.name)}`
  return personOf.get(first!) === personOf.get(other)
    ? `${subject} has the address of ${other.submission.source}. If they are two learners, use --learner-by name.`
    : `${subject} may be the learner of ${other.submission.source}, and is kept separate. ${SETTLE_NAMESAKES}`
}

/** Finds the learner of each submission, and warns about each match that stays in doubt. */
export function identifyLearners(sources: readonly Source[], isByName: boolean) {
  const written = sources.flatMap(listMentions)
  const byId = indexBy(written, ({ ids }) => ids)
  const personal = new Set(byId.flatMap(({ text, holders }) => (isPersonal(text, holders, isByName) ? text : [])))
  const mentions = written.map((each) => ({ ...each, ids: each.ids.filter((id) => personal.has(id)) }))
  const { personOf, doubts } = findPeople(mentions, isByName)
  const areRespelled = (holders: readonly Mention[]): boolean => differ(holders, ({ name }) => name)
  const namesakes = new Set(doubts.filter((holders) => !areRespelled(holders)).flat())
  const learners = new Map<Submission, Learner>()
  for (const own of groupBy(mentions, (mention) => personOf.get(mention)).values()) {
    const blanks = own.filter(({ submission }) => isBlank(submission))
    const named = own.filter(({ words, submission: { name, login } }) => words !== '' && name !== login)
    const learner = {
      name: (named.find(({ isInRoster }) => isInRoster) ?? named[0] ?? own[0]!).submission.name,
      ids: [...new Set(own.flatMap(({ ids }) => ids))],
      submissions: own.map(({ submission }) => submission),
      last: own.at(-1)!.source,
      isInRoster: own.some(({ isInRoster }) => isInRoster),
      hasNamesake: own.some((mention) => namesakes.has(mention)),
      blank: (blanks.findLast(({ isInRoster }) => !isInRoster) ?? blanks.at(-1))?.submission,
    }
    for (const submission of learner.submissions) learners.set(submission, learner)
  }
  // Only a roster or an option can say whether rows with one ID and two names are one learner's.
  const unsettled = indexBy(mentions, ({ submission: { isRow, key, ids = [] }, ids: own, isInRoster }) =>
    isByName || key || !isRow || isInRoster ? [] : own.length > 0 ? own : ids,
  ).flatMap(({ holders }) => (holders.every(({ submission }) => learners.get(submission)!.isInRoster) ? [] : [holders]))
  const warnings = [...doubts, ...unsettled].filter(areRespelled).map((holders) => describeDoubt(holders, personOf))
  return { learners, warnings: [...new Set(warnings)] }
}

/** Returns the name and details of a submission's row. A name that was written differently moves to the details. */
export function labelRow({ name, key, details = '' }: Submission, learner?: Learner) {
  if (!learner || key || normalizeName(learner.name) === normalizeName(name)) return { name, details }
  return { name: learner.name, details: [`Name as given: ${name}`, details].filter(Boolean).join('; ') }
}
