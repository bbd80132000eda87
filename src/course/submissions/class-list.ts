// Reads a list of names and links. A line is a learner unless it is clearly something else, and is then reported as
// skipped.
import { EVENING } from '../answers/hand-in-link.ts'
import { UNFENCED } from './designs.ts'
import { hasMark, type MarkedText, splitAtMarks } from './link-text.ts'
import { removeRemark } from './names.ts'
import type { Entry } from './submission.ts'

const SUBJECTS = 'link|url|answer|solution|submission|task|challenge|drill|exercise|week|homework|assignment'
/** Text that introduces a link or a list, such as “My answer” or “Week 1”. */
const LABEL = new RegExp(String.raw`^((here is|here's|this is) )?((my|the) )?(${SUBJECTS})s?(?!\p{L})|^\d\.\d$`, 'iu')
/** Returns a pattern for text that starts with one of these phrases. It does not match `hello@example.org`. */
const startingWith = (phrases: string): RegExp => new RegExp(String.raw`^(${phrases})(?![@._-]?[\p{L}\d])`, 'iu')
const GREETINGS = 'hi|hello|hey|dear|greetings|good (morning|afternoon|evening|day)|hallo|hola|bonjour'
const OPENINGS = `sorry|please|attached|(here|this) (is|are)|here['’]s|i['’]m|i (am|have)`
const CLOSINGS = '(many )?thanks|thank you|((best|kind) )?regards|best( wishes)?$|cheers|sincerely|bye'
const GREETING = startingWith(GREETINGS)
/** A part of the message around a learner's link, such as “Hi, here is my homework” or “Thanks”. */
const MESSAGE = startingWith([GREETINGS, OPENINGS, CLOSINGS].join('|'))
/** Capitalised words, with the particles of surnames between them. */
const NAME =
  /^[\p{Lu}\p{Lo}][\p{L}\p{M}'’.-]*(,? ((v[ao]n|d[aeiu]|de[lnr]|la|bin|al) )*[\p{Lu}\p{Lo}\d][\p{L}\p{M}\d'’.-]*)*/u
/** The fields that start one learner's record in a receipt, or else in a mail. */
const NAME_FIELDS = [/^\s*(?:(?:student |full )?name|student|learner) ?:(.*)/i, /^From:(.*)/]

const MAX_TEXT_LENGTH = 400

/** Removes a list marker and the punctuation around a name. */
const tidy = (text: string): string =>
  text
    .slice(0, MAX_TEXT_LENGTH)
    .replace(/^[\s>]*([-*•]|\d+[.)])\s+|\*\*|(?<=\S +)\[[^\]]*\]\($/g, '')
    .replace(/^[\s"[|>).,:;\]–—-]+|[\s"'“:,;|(<[\]=–—-]+$/g, '')
    .replace(/"?[;\t|]"?|","/g, ' ')
    .replace(/^\((.*)\)$/, '$1')

const isLabel = (text: string): boolean => LABEL.test(text) && !/^(?!My |The )\p{L}+,? (?!Link)\p{Lu}\p{Ll}/u.test(text)
const isName = (text: string): boolean => NAME.exec(text)?.[0] === text

/** Divides a line such as “Ada Lovelace sorry, I was ill” into a name and a remark. */
function splitRemark(text: string): Pick<Entry, 'name' | 'details'> {
  const head = text.split(/: | [–—-] | https?:/)[0]!
  const leading = NAME.exec(head)?.[0] ?? head
  const name = /^,? \p{Ll}/u.test(head.slice(leading.length)) ? leading : head
  return { name, details: tidy(text.slice(name.length)) }
}

/** Returns the learner's name written before a line's links, or else after them. Labels and greetings do not count. */
function nameBeside(line: string): string {
  const parts = splitAtMarks(line).map(tidy)
  const text = parts[0] || (isName(parts.at(-1)!) ? parts.at(-1)! : '')
  if (isLabel(text) || MESSAGE.test(text)) return ''
  const { details = '', name } = splitRemark(text)
  return isLabel(details) || MESSAGE.test(details) ? name : text.replace(/[ ,:(-]+(task )?\d\.\d\)?$/i, '')
}

/** Whether a text may be a sentence in any language: it has three words or more, and is not written like a name. */
const mayBeSentence = (text: string): boolean => removeRemark(text).split(' ').length > 2 && !isName(removeRemark(text))

/** Lists the distinct texts beside the links. `areNames` is true if most of them are written like names. */
export function listLinkNames({ text }: MarkedText): { readonly count: number; readonly areNames: boolean } {
  const names = [...new Set(text.split('\n').filter(hasMark).map(nameBeside))].filter(Boolean)
  return { count: names.length, areNames: 2 * names.map(removeRemark).filter(isName).length > names.length }
}

/** Separates the email address from a text such as “Ada <ada@example.org>”. It stands in for a missing name. */
function splitAddress(text: string): Pick<Entry, 'name' | 'ids' | 'details'> {
  const [written = '', address = ''] = /[<(]?([^\s<(]+@[^\s>)]+)[>)]?/.exec(text) ?? []
  return { name: tidy(text.replace(written, '')) || address, ids: [address], details: address }
}

/**
 * Reads receipts or mails: each `Name:` or `From:` starts one learner's record. Returns undefined if there are none.
 */
export function readRecords({ text, linksIn }: MarkedText): readonly Entry[] | undefined {
  const lines = text.split('\n')
  const field = NAME_FIELDS.find((pattern) => lines.some((line) => pattern.test(line)))
  if (!field) return undefined
  const starts = [...lines.keys()].filter((index) => field.test(lines[index]!))
  return starts.map((start, index) => {
    const value = splitAtMarks(field.exec(lines[start]!)![1]!)[0]!.slice(0, MAX_TEXT_LENGTH)
    const links = linksIn(lines.slice(index === 0 ? 0 : start, starts[index + 1]).join(' '))
    const sender = splitAddress(value.replace(/=\?.*\?=/, ''))
    return { ...sender, line: start + 1, links, variant: sender.name ? sender.details! : `line ${start + 1}` }
  })
}

const itemOf = (link: string): string => link.split(/&|\?(?:d|answer)=/)[0]!
const isHandIn = (link: string): boolean => itemOf(link) === `#/${EVENING}`

/** Whether two of these links answer the same task, which suggests two learners. */
export const repeatsTask = (links: readonly string[]): boolean => new Set(links.map(itemOf)).size < links.length

/** Reads a list in which each name is beside its links, or on a line of its own. */
export function readClassList({ text, linksIn }: MarkedText): readonly Entry[] {
  const hasDesign = linksIn(text).includes(UNFENCED)
  const rows = text.split('\n')
  const lines = rows.flatMap((content, index): Entry | [] => {
    const entry = { line: index + 1, name: '', links: linksIn(content) }
    if (entry.links.length > 0) {
      const learner = splitAddress(nameBeside(content))
      return { ...entry, ...learner, ...(mayBeSentence(learner.name) && { isNameDoubtful: true }) }
    }
    if (!/[\p{L}\d]/u.test(content)) return []
    const words = tidy(content)
    const isSentence = /^\p{Lu}\p{Ll}* \p{Ll}[^,]*[.:]$/u.test(content.trim()) && !isName(words)
    const isHeading = /^(#(?!\d)|```|name\s+link$)/i.test(words) || isLabel(words) || MESSAGE.test(words) || isSentence
    const isOfDesign = hasDesign && /^(\s|%%|\/[/*])/.test(content)
    return isHeading || isOfDesign ? { ...entry, skipped: words } : { ...entry, ...splitRemark(words) }
  })
  const listed = lines.filter(({ skipped }) => skipped === undefined)
  const areNamesBelow = listed[0]?.name === '' && listed.at(-1)!.links.length === 0
  const entries: Entry[] = []
  for (const entry of areNamesBelow ? listed.toReversed() : listed) {
    const previous = entries.at(-1)
    // A row without a name usually continues the learner above it, but not if it has a hand-in link, which holds all of
    // one learner's work, or a greeting, which starts a new message.
    const standsAlone = entry.links.some(isHandIn) || GREETING.test(tidy(rows[entry.line - 1]!))
    const continues = entry.name === '' && previous?.name && !(previous.links.length > 0 && standsAlone)
    if (continues && previous.links.length === 0) entries.pop()
    entries.push(continues ? { ...previous, line: entry.line, links: entry.links } : entry)
  }
  const areSeveral = repeatsTask(entries.flatMap(({ name, links }) => (name === '' ? links : [])))
  return [
    ...entries.map((entry) => (areSeveral && entry.name === '' ? { ...entry, variant: `line ${entry.line}` } : entry)),
    ...lines.filter(({ skipped }) => skipped !== undefined),
  ].sort((a, b) => a.line - b.line)
}
