import type { Millis } from '../../../base/units.ts'
import { fieldOf, itemsOf, scalarText } from '../../../formats/syntax/source.ts'

/** Bounds the work for one probe. */
const MAX_LENGTH = 2000

/** Programs that give up on a slow response: how a command states the time, and the seconds if it does not. */
const PROGRAMS: readonly (readonly [program: RegExp, option: RegExp, defaultSeconds?: number])[] = [
  [/\bgrpc.health.probe\b/, /-rpc-timeout[ =]([\d.]+)(ms|s)\b/, 1],
  [/\bpg_isready\b/, / (?:-t|--timeout)[ =]?([\d.]+)\b/, 3],
  [/\bcurl\b/, / (?:-[a-zA-Z]*m|--max-time) ?([\d.]+)\b/],
  [/\bwget\b/, / (?:-T|--timeout)[ =]?([\d.]+)\b/],
  [/\btimeout\b/, /(?<![\w-])timeout (?:-[sk] \w+ |--?[\w=-]+ )*([\d.]+)(s?) /],
]

/** Returns the command of an exec probe as one line. It is empty for other probes. */
export const commandOf = (probe: unknown): string =>
  itemsOf(fieldOf(probe, 'exec', 'command'))
    .map(scalarText)
    .join(' ')
    .slice(0, MAX_LENGTH)

/** Returns the time after which a command fails by itself, or Infinity if it shows none. A timeout of 0 means none. */
export function readCommandTimeout(command: string): Millis {
  const limits = PROGRAMS.filter(([program]) => program.test(command)).map(([, option, defaultSeconds]) => {
    const [, amount = defaultSeconds, unit] = option.exec(command) ?? []
    return Number(amount) * (unit === 'ms' ? 1 : 1000) || Infinity
  })
  return Math.min(...limits)
}

/** Whether a command runs a script, whose own timeouts the manifest does not show. */
export const runsScript = (command: string): boolean => /\.(?:sh|py|js)\b/.test(command)

/** Whether a command is a single check of a file, a process ID or a port, and so needs no response from the process. */
export const isShallowCommand = (command: string): boolean =>
  /^(?:\S*sh -\w*c )?(?:\S*\/)?(?:true|exit 0|echo|cat|ls|stat|test -[ef]|pgrep|pidof|nc -\w*z\w*)(?: [^|;&$`\n]*)?$/.test(
    command.trim(),
  )
