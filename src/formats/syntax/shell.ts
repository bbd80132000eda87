import { type Assignment, type Command, forEachChild, parse, type SyntaxNode, type Word } from 'unbash'
import { expandWord, MAX_LENGTH, MAX_WORDS, type Variables } from './shell-words.ts'

/** A simple command of a script, before expansion. */
export interface ShellCommand {
  readonly words: readonly Word[]
  readonly assignments: readonly Assignment[]
  /** Whether its assignments outlast it. Those before a program apply only to that program. */
  readonly isDeclaration: boolean
  /** Whether it always runs, and in the script's own shell. */
  readonly isCertain: boolean
  readonly isBackground: boolean
  readonly offset: number
  readonly hereDocuments: readonly { readonly text: string; readonly pos: number }[]
}

/** Commands in these may not run, or run in another process. */
const UNCERTAIN = /^(?:If|Case|While|For|ArithmeticFor|Function|Subshell|Pipeline)$/

const describeCommand = ({ args, name, pos, prefix, redirects }: Command) => ({
  words: [...(name ? [name] : []), ...args.filter((argument) => argument.type === 'Word')],
  assignments: [...prefix, ...args].filter((item) => item.type === 'Assignment'),
  isDeclaration: !name || args.some(({ type }) => type === 'Assignment'),
  offset: pos,
  hereDocuments: redirects.flatMap((redirect) => (redirect.type === 'HereDoc' ? redirect.body : [])),
})

/** Lists the simple commands of a script in order. After a syntax error, some may be missing. */
export function parseScript(text: string): { readonly commands: readonly ShellCommand[]; readonly isValid: boolean } {
  const commands: ShellCommand[] = []
  function visit(node: SyntaxNode, isCertain: boolean, isBackground: boolean): void {
    const isConditional = UNCERTAIN.test(node.type) || (node.type === 'AndOr' && node.operators.includes('||'))
    const detaches = node.type === 'Statement' && node.background === true
    if (node.type === 'Command') commands.push({ ...describeCommand(node), isCertain, isBackground })
    else forEachChild(node, (child) => visit(child, isCertain && !isConditional, isBackground || detaches))
  }
  const script = parse(text)
  visit(script, true, false)
  return { commands, isValid: !script.errors?.length }
}

export const expandCommand = ({ words }: ShellCommand, variables: Variables): readonly string[] =>
  words
    .slice(0, MAX_WORDS)
    .flatMap((word) => expandWord(word, variables))
    .slice(0, MAX_WORDS)

export const assignedValue = ({ append, name, value }: Assignment, variables: Variables): string =>
  value.type === 'Word' && !append ? expandWord(value, variables).join(' ').slice(0, MAX_LENGTH) : `$${name}`
