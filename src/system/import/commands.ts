import { type Assignment, type Command, forEachChild, parse, type SyntaxNode, type Word, type WordPart } from 'unbash'
import type { Setting } from './brokers.ts'

type Variables = ReadonlyMap<string, string>

/** One program that a container may run. What only a running shell knows stays as it is written, such as `$(nproc)`. */
export interface SimpleCommand {
  readonly words: readonly string[]
  /** The container's environment, with the assignments that precede the command. */
  readonly variables: Variables
}

/** Real commands are far smaller. Variables can multiply both the length of a word and the number of nested scripts. */
const MAX_LENGTH = 5000
const MAX_WORDS = 500
const MAX_COMMANDS = 200
const MAX_SCRIPTS = 10

const SHELL = /(?:^|\/)(?:(?:ba|da|a|k|z)?sh|su)$/
/** Commands in these may not run, or run in another process, so what they assign is unknown afterwards. */
const UNCERTAIN = /^(?:If|Case|While|For|ArithmeticFor|Function|Subshell|Pipeline)$/
/** Marks where an unquoted expansion splits a word. No argument can contain it. */
const FIELD_BREAK = '\0'

export const isUnresolved = (word: string): boolean => /[$`]/.test(word)

function expandParameter(part: WordPart, variables: Variables): string {
  if (part.type === 'SimpleExpansion') return variables.get(part.text.slice(1)) ?? part.text
  if (part.type !== 'ParameterExpansion' || part.prefix || part.index) return part.text
  const { operation, parameter, text } = part
  const value = variables.get(parameter)
  if (!operation) return value ?? text
  if (operation.type !== 'Default' || operation.operator.endsWith('+')) return text
  if (value !== undefined && (value !== '' || !operation.operator.startsWith(':'))) return value
  return operation.operator.endsWith('?') ? text : expandWord(operation.operand, variables).join(' ')
}

function expandPart(part: WordPart, variables: Variables, isQuoted: boolean): string {
  if (part.type === 'DoubleQuoted') return expandParts(part.parts, variables, true)
  if ('value' in part) return part.value
  const value = expandParameter(part, variables)
  return isQuoted || value === part.text ? value : value.replace(/\s+/g, FIELD_BREAK)
}

const expandParts = (parts: readonly WordPart[], variables: Variables, isQuoted: boolean): string =>
  parts.reduce((text, part) => (text.length < MAX_LENGTH ? text + expandPart(part, variables, isQuoted) : text), '')

/** Expands the known variables of a word. It can become several words, or none. */
const expandWord = ({ parts, value }: Word, variables: Variables): readonly string[] =>
  (parts ? expandParts(parts, variables, false) : value).split(FIELD_BREAK, MAX_WORDS).filter(Boolean)

const assignedValue = ({ append, name, value }: Assignment, variables: Variables): string =>
  value.type === 'Word' && !append ? expandWord(value, variables).join(' ').slice(0, MAX_LENGTH) : `$${name}`

const wordsOf = ({ args, name }: Command): readonly Word[] => [
  ...(name ? [name] : []),
  ...args.filter((argument) => argument.type === 'Word'),
]

/** Lists the simple commands of a script in order, each with whether it always runs in the script's own shell. */
function listNodes(node: SyntaxNode, isCertain = true): readonly (readonly [Command, boolean])[] {
  if (node.type === 'Command') return [[node, isCertain]]
  const found: (readonly [Command, boolean])[] = []
  const isConditional = UNCERTAIN.test(node.type) || (node.type === 'AndOr' && node.operators.includes('||'))
  forEachChild(node, (child) => {
    found.push(...listNodes(child, isCertain && !isConditional))
  })
  return found
}

/** Splits text into commands and words as Compose does: quotes count, but nothing is expanded, and a newline is a space. */
export function splitWords(text: string): readonly (readonly string[])[] {
  const line = text
    .slice(0, MAX_LENGTH)
    .replace(/("(?:\\.|[^"\\])*"|'[^']*')|\\?\r?\n/gs, (_, quoted?: string) => quoted ?? ' ')
  return listNodes(parse(line)).map(([command]) => wordsOf(command).map(({ value }) => value))
}

function readScript(script: string, outer: Variables): readonly SimpleCommand[] {
  let variables = outer
  return listNodes(parse(script.slice(0, MAX_LENGTH)))
    .slice(0, MAX_COMMANDS)
    .map(([command, isCertain]) => {
      const assignments = [...command.prefix, ...command.args].filter((item) => item.type === 'Assignment')
      const words = wordsOf(command).flatMap((word) => expandWord(word, variables))
      const own = new Map(variables)
      for (const assignment of assignments) own.set(assignment.name, assignedValue(assignment, own))
      // Assignments before a program apply only to that program.
      if (!command.name || command.args.some(({ type }) => type === 'Assignment'))
        variables = isCertain ? own : new Map([...own, ...assignments.map(({ name }) => [name, `$${name}`] as const)])
      return { words: words.slice(0, MAX_WORDS), variables: own }
    })
}

/** Applies the assignments of `env NAME=value program`. */
function applyEnv({ variables, words }: SimpleCommand): SimpleCommand {
  const assignments = (words.includes('env') ? words : []).flatMap((word) => {
    const [, name, value = ''] = /^(\w+)=(.*)$/s.exec(word) ?? []
    return name ? [[name, value] as const] : []
  })
  return { words, variables: assignments[0] ? new Map([...variables, ...assignments]) : variables }
}

/** Returns the index of the script in a command such as `bash -ec script`, or -1. */
function findScript(words: readonly string[]): number {
  const shell = words.findIndex((word) => SHELL.test(word))
  const option = words.findIndex((word, index) => shell >= 0 && index > shell && /^-[a-z]*c[a-z]*$/.test(word))
  // After the name of a script file, the options are its own.
  const runsFile = words.slice(shell + 1, option).some((word) => /[./]/.test(word) && !SHELL.test(word))
  return option < 0 || runsFile ? -1 : words.findIndex((word, index) => index > option && !word.startsWith('-'))
}

/** Lists the programs that a container's entry point and command run, including those in the scripts of `sh -c`. */
export function listCommands(configuration: readonly Setting[]): readonly SimpleCommand[] {
  const variables = new Map(configuration.map(({ key, text }) => [key, text]))
  const lines: (readonly string[])[] = []
  for (const { key, text, words } of configuration) {
    if (!['entrypoint', 'command', 'args'].includes(key)) continue
    const [first = [], ...others] = words ? [words] : splitWords(text)
    lines.push([...(lines.pop() ?? []), ...first], ...others)
  }
  let scripts = 0
  function unwrap(wrapped: SimpleCommand): readonly SimpleCommand[] {
    const command = applyEnv(wrapped)
    const at = findScript(command.words)
    if (at < 0 || scripts === MAX_SCRIPTS) return [command]
    scripts += 1
    // The word after the script is `$0`, and the others are its arguments.
    const [script, , ...rest] = command.words.slice(at)
    return readScript(script!, command.variables).flatMap((inner) =>
      unwrap({ ...inner, words: inner.words.flatMap((word) => (word === '$@' ? rest : word)).slice(0, MAX_WORDS) }),
    )
  }
  return lines
    .slice(0, MAX_COMMANDS)
    .flatMap((words) => unwrap({ words: words.slice(0, MAX_WORDS), variables }))
    .filter(({ words }) => words.length > 0)
}
