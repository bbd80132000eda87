// Reads the declarations of a learner's class from its text. It must cope with unfinished code, so it parses nothing.
import { blankCommentsAndStrings, lineAt } from '../../base/source-text.ts'
import { MAX_CODE_LENGTH } from '../../contract/param.ts'
import { editDistance, similarNames } from '../../contract/similar-names.ts'

const NAME = '[A-Za-z_$][\\w$]*'
const MODIFIERS = '(?:(?:public|private|protected|readonly|static|override|get|set) +)*'
const MEMBER = new RegExp(`^${MODIFIERS}(#?${NAME})[?!]? *(?:[:=(<]|$)`)
const PARAMETER_PROPERTY = new RegExp(`\\b(?:public|private|protected|readonly) +(${NAME}) *[:,)=]`, 'g')
/** The interface in which every skeleton declares its settings. */
const SETTINGS = 'Config'

const toCode = (source: string): string => blankCommentsAndStrings(source.slice(0, MAX_CODE_LENGTH))
const escapeName = (name: string): string => name.replace(/[$.]/g, '\\$&')
const captures = (code: string, pattern: RegExp): string[] => [...code.matchAll(pattern)].map(([, name]) => name!)

/** Lists the members that are declared directly in the block that opens at or after an offset. */
function listBlockMembers(code: string, from: number): string[] {
  let depth = 0
  let direct = ''
  for (const character of code.slice(code.indexOf('{', from) + 1)) {
    if ('})]'.includes(character)) depth -= 1
    if (depth < 0) break
    if (depth === 0) direct += character
    if ('{(['.includes(character)) depth += 1
  }
  return direct.split(/[;,\n}]/).flatMap((line) => MEMBER.exec(line.trim())?.[1] ?? [])
}

function listTypeMembers(code: string, type: string): string[] {
  const at = code.search(new RegExp(`\\b(interface +${escapeName(type)} *|type +${escapeName(type)} *= *)\\{`))
  return at < 0 ? [] : listBlockMembers(code, at)
}

/** Lists the fields and methods of the last class that starts before an offset. */
function listClassMembers(code: string, offset: number): string[] {
  const starts = [...code.matchAll(/\bclass +[\w$]/g)].map(({ index }) => index)
  const start = starts.findLast((index) => index < offset)
  if (start === undefined) return []
  const text = code.slice(
    start,
    starts.find((index) => index > start),
  )
  return [
    ...listBlockMembers(text, 0).filter((name) => name !== 'constructor'),
    ...captures(text, PARAMETER_PROPERTY),
    ...captures(text, new RegExp(`\\bthis\\.(${NAME}) *=(?!=)`, 'g')),
  ]
}

/** Lists the expressions that hold the settings: the exported class's argument, and whatever is assigned from it. */
function listSettingsHolders(code: string): readonly string[] {
  const own = code.slice(Math.max(0, code.search(/\bexport +(default +)?class\b/)))
  const [, modifiers, name] = new RegExp(`\\bconstructor *\\(\\s*(${MODIFIERS})(${NAME})`).exec(own) ?? []
  const holders = new Set(name === undefined ? [] : modifiers ? [name, `this.${name}`] : [name])
  const path = `(?:this\\.)?#?${NAME}`
  const assignments = code.matchAll(
    new RegExp(`(?<![\\w$.#])(${path}) *(?:: *${SETTINGS} *)?= *(${path}) *(?=[;\\n}])`, 'g'),
  )
  for (const [, target, value] of assignments) if (holders.has(value!)) holders.add(target!)
  return [...holders]
}

/** What to offer at the caret. */
export interface Completions {
  /** The offset at which the name that is being typed starts. */
  readonly from: number
  readonly names: readonly string[]
  /** Whether the caret follows a period. Otherwise the names are all identifiers of the code. */
  readonly isMember: boolean
}

/** Returns the names that can complete the text at an offset. There are none in a comment or a string. */
export function listCompletions(source: string, offset: number, skeleton: string): Completions {
  const code = toCode(source)
  const before = code.slice(Math.max(0, offset - 200), offset)
  const [, receiver, period, typed = ''] = /(?:((?:this\.)?#?[\w$]+)\??)?(\.)?(?<![\w$#])(#?[\w$]*)$/.exec(before) ?? []
  const from = offset - typed.length
  const isCode = toCode(`${source.slice(0, offset)}x${source.slice(offset)}`)[offset] === 'x'
  const declared = toCode(skeleton)
  const listMembers = (): readonly string[] => {
    if (receiver === undefined) return []
    if (receiver === 'this') return listClassMembers(code, offset)
    const annotation = new RegExp(`(?<![\\w$])${escapeName(receiver.replace('this.', ''))}: *(${NAME})`)
    const type = listSettingsHolders(code).includes(receiver) ? SETTINGS : annotation.exec(code)?.[1]
    if (type === undefined) return []
    // The skeleton has the members that the simulation really provides.
    const provided = listTypeMembers(declared, type)
    return provided.length > 0 ? provided : listTypeMembers(code, type)
  }
  const words = (): string[] => `${code.slice(0, from)} ${code.slice(offset)}`.match(new RegExp(NAME, 'g')) ?? []
  const names = !isCode ? [] : period ? listMembers() : words()
  return { from, names: [...new Set(names)], isMember: period !== undefined }
}

/** Lists each name that the code reads from its settings. `isCertain` is false if a local variable may hide the holder. */
function listReadSettings(code: string): readonly { name: string; offset: number; isCertain: boolean }[] {
  const holders = listSettingsHolders(code)
  const reads = holders.flatMap((holder) => {
    const pattern = new RegExp(
      `(?<![\\w$.#])${escapeName(holder)}\\??\\.(${NAME})(?![\\w$]| *(?:=(?!=)|\\())( *(?:\\?\\?|\\|\\|))?`,
      'g',
    )
    const isOwnName = /^this\.|conf|cfg|opt|setting/i.test(holder)
    return [...code.matchAll(pattern)].map(({ 1: name, 2: fallback, index }) => ({
      name: name!,
      offset: index,
      isCertain: isOwnName && !fallback,
    }))
  })
  const patterns = [
    ...holders.map((holder) => `\\{([^{}]*)\\} *= *${escapeName(holder)}(?![\\w$.])`),
    '\\bconstructor *\\( *\\{([^{}]*)\\}',
  ]
  const destructured = patterns.flatMap((pattern) =>
    [...code.matchAll(new RegExp(pattern, 'g'))].flatMap(({ 0: text, index }) =>
      [...text.slice(0, text.indexOf('}')).matchAll(new RegExp(`([{,]\\s*)(${NAME})( *=)?`, 'g'))].map((field) => ({
        name: field[2]!,
        offset: index + field.index + field[1]!.length,
        isCertain: !field[3],
      })),
    ),
  )
  return [...reads, ...destructured].sort((a, b) => a.offset - b.offset)
}

/** A name within this many edits of a setting is taken for a typing error, even if it has a fallback or a declaration. */
const MAX_TYPING_ERRORS = 2

/**
 * Finds the first use of a setting that the skeleton does not declare, and whose value is therefore undefined.
 * A class may declare further settings for methods that the task never calls.
 */
export function findUnknownSetting(source: string, skeleton: string): { message: string; line: number } | undefined {
  const code = toCode(source)
  const settings = listTypeMembers(toCode(skeleton), SETTINGS)
  const findTypo = (name: string): string | undefined =>
    similarNames(name, settings).find(
      (near) => editDistance(name.toLowerCase(), near.toLowerCase()) <= MAX_TYPING_ERRORS,
    )
  const isAssigned = (name: string): boolean => new RegExp(`\\.${escapeName(name)} *(\\?\\?|\\|\\|)?=(?!=)`).test(code)
  const isDeclared = (name: string): boolean =>
    new RegExp(`(?<![\\w$])${escapeName(name)}\\??: *(number|string|boolean)\\b`).test(code)
  const unknown = listReadSettings(code).find(
    ({ name, isCertain }) =>
      !settings.includes(name) &&
      (findTypo(name) !== undefined || (isCertain && !isDeclared(name) && !isAssigned(name))),
  )
  if (!unknown) return undefined
  const line = lineAt(code, unknown.offset)
  const [near] = similarNames(unknown.name, settings)
  const advice = near ? `Did you mean “${near}”?` : `The settings are ${settings.join(', ')}.`
  return { message: `Line ${line}: There is no setting “${unknown.name.slice(0, 40)}”. ${advice}`, line }
}
