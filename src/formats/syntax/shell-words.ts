import { type ArithmeticExpression, type CommandExpansionPart, parse, type Word, type WordPart } from 'unbash'

// Expands the words of a shell command. What only a running shell knows stays as it is written, such as `$(nproc)`.

export type Variables = ReadonlyMap<string, string>

/** Real commands are far smaller, but variables can multiply the length of a word. */
export const MAX_LENGTH = 5000
export const MAX_WORDS = 500
/** Bounds the depth of recursion in one calculation. */
const MAX_EXPRESSION_LENGTH = 200
/** Marks where an unquoted expansion splits a word. No argument can contain it. */
const FIELD_BREAK = '\0'

const operators: Readonly<Record<string, (left: number, right: number) => number>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => Math.trunc(left / right),
  '%': (left, right) => left % right,
}

/** Evaluates integer arithmetic. Returns NaN for an unknown value or operator. */
function calculate(node: ArithmeticExpression | undefined, variables: Variables): number {
  if (node?.type === 'ArithmeticGroup') return calculate(node.expression, variables)
  if (node?.type === 'ArithmeticBinary')
    return operators[node.operator]?.(calculate(node.left, variables), calculate(node.right, variables)) ?? NaN
  if (node?.type !== 'ArithmeticWord') return NaN
  const word = node.parts ? expandParts(node.parts, variables, true) : node.value
  const value = variables.get(word.replace(/^\$/, '')) ?? word
  return /^-?\d+$/.test(value) ? Number(value) : NaN
}

/** Returns the output of `expr`, `which` or `command -v`, which are the commands that need no running system. */
function substitute({ script }: CommandExpansionPart, variables: Variables): string | undefined {
  const command = script?.commands[0]?.command
  if (command?.type !== 'Command') return undefined
  const words = command.args.flatMap((word) => (word.type === 'Word' ? expandWord(word, variables) : []))
  const program = command.name?.value
  if (program === 'which' || (program === 'command' && words[0] === '-v')) return words.at(-1)
  if (program !== 'expr' || !/^[-+*/%()\d]+$/.test(words.join(''))) return undefined
  const sum = parse(`$(( ${words.join(' ')} ))`).commands[0]?.command
  return sum?.type === 'Command' && sum.name ? expandWord(sum.name, variables).join(' ') : undefined
}

/** Returns the value of an expansion, if it is known. */
function evaluate(part: WordPart, variables: Variables): string | undefined {
  if (part.type === 'SimpleExpansion') return variables.get(part.text.slice(1))
  const isShort = part.text.length <= MAX_EXPRESSION_LENGTH
  if (part.type === 'CommandExpansion' && isShort) return substitute(part, variables)
  if (part.type === 'ArithmeticExpansion' && isShort) {
    const result = calculate(part.expression, variables)
    return Number.isFinite(result) ? String(result) : undefined
  }
  if (part.type !== 'ParameterExpansion' || part.prefix || part.index) return undefined
  const { operation, parameter } = part
  const value = variables.get(parameter)
  if (!operation) return value
  if (operation.type !== 'Default' || operation.operator.endsWith('+')) return undefined
  if (value !== undefined && (value !== '' || !operation.operator.startsWith(':'))) return value
  return operation.operator.endsWith('?') ? undefined : expandWord(operation.operand, variables).join(' ')
}

export const isUnresolved = (word: string): boolean => /[$`]/.test(word)

function expandPart(part: WordPart, variables: Variables, isQuoted: boolean): string {
  if (part.type === 'DoubleQuoted') return expandParts(part.parts, variables, true)
  if ('value' in part) return part.value
  const value = evaluate(part, variables)
  // Without its spaces, an unknown value remains one word when a variable passes it on.
  if (value === undefined) return part.text.replace(/\s+/g, '')
  return isQuoted ? value : value.replace(/\s+/g, FIELD_BREAK)
}

const expandParts = (parts: readonly WordPart[], variables: Variables, isQuoted: boolean): string =>
  parts.reduce((text, part) => (text.length < MAX_LENGTH ? text + expandPart(part, variables, isQuoted) : text), '')

/** Expands the known variables of a word. It can become several words, or none. */
export const expandWord = ({ parts, value }: Word, variables: Variables): readonly string[] =>
  (parts ? expandParts(parts, variables, false) : value).split(FIELD_BREAK, MAX_WORDS).filter(Boolean)
