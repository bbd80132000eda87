import { cleanPastedText } from '../syntax/pasted.ts'
import { assignedValue, expandCommand, parseScript, type ShellCommand } from '../syntax/shell.ts'
import { isUnresolved } from '../syntax/shell-words.ts'

type NumberedCommands = Iterable<readonly [line: number, command: string]>

/** How deeply scripts may be nested in quotes and here-documents. */
const MAX_DEPTH = 2

const countBreaks = (text: string): number => text.split('\n').length - 1

function assign({ assignments }: ShellCommand, variables: Map<string, string>): void {
  for (const assignment of assignments) {
    const value = assignedValue(assignment, variables)
    const locatesTc = isUnresolved(value) && /^\S+=["']?(?:\$\(|`).*\btc\b/.test(assignment.text.slice(0, 200))
    // An empty value is a blank for the user to fill in. Expanding it would shift the arguments.
    if (value === '') variables.delete(assignment.name)
    else variables.set(assignment.name, locatesTc ? 'tc' : value)
  }
}

function* readScript(text: string, firstLine: number, variables: Map<string, string>, depth: number): NumberedCommands {
  const { commands, isValid } = parseScript(text)
  const lines = isValid ? [] : text.split(/(?<!\\)\n/)
  let line = firstLine
  // A terminal session or the output of `tc -s` is no valid script, but its lines can be read one at a time.
  if (lines.length > 1) {
    for (const own of lines) {
      yield* readScript(own, line, variables, depth)
      line += 1 + countBreaks(own)
    }
    return
  }
  let offset = 0
  for (const command of commands) {
    line += countBreaks(text.slice(offset, command.offset))
    offset = command.offset
    if (command.isDeclaration) assign(command, variables)
    const words = expandCommand(command, variables)
    // As in `ssh router "tc …; tc …"`.
    const quoted = command.words.find(({ value }) => /\s/.test(value) && /\b(?:qdisc|class|filter) /.test(value))
    if (!quoted) yield [line, words.join(' ')]
    if (depth === MAX_DEPTH || words[0] === 'echo') continue
    for (const inner of quoted ? [{ text: quoted.value, pos: quoted.pos }] : command.hereDocuments)
      yield* readScript(inner.text, line + countBreaks(text.slice(offset, inner.pos)), variables, depth + 1)
  }
}

/** Yields the commands of a pasted script or session. Conditions are not evaluated, so every assignment applies. */
export function listScriptCommands(text: string): NumberedCommands {
  // Strip prompts first, or paste cleanup would drop the first command. A code fence would start a substitution.
  const script = cleanPastedText(text.replace(/^[ \t]*\$ /gm, '')).replace(/\r\n?/g, '\n')
  return readScript(script.replace(/^[ \t]*```.*/gm, ''), 1, new Map([['TC', 'tc']]), 0)
}
