import { formatList } from '../../base/word-list.ts'
import { isUnresolved } from '../../formats/syntax/shell-words.ts'
import { MAX_LABEL_LENGTH, UNLIMITED } from '../format/limits.ts'
import type { Setting } from './brokers.ts'
import { listCommands, type SimpleCommand, splitWords } from './commands.ts'
import type { GuessedWorkers } from './graph.ts'
import { afterWrapper, anyWorker, type Option, type Server, servers, type Work } from './servers.ts'
import { listNames } from './topology.ts'

/** A background container that takes no jobs runs on a schedule, and has no workers. */
export function workOf(isBackground: boolean, takesJobs: boolean): Work | undefined {
  if (takesJobs) return 'jobs'
  return isBackground ? undefined : 'requests'
}

/** A server, with its arguments as `words`, including those in variables. */
interface Invocation extends SimpleCommand {
  readonly server: Server
  /** The arguments in the command itself. */
  readonly own: readonly string[]
}

/** The value of an option, with the flag or variable that gave it. */
interface Reading {
  readonly source: string
  readonly text: string
}

/** What the files say about a server's workers. */
interface Workers {
  /** Absent if there is no count and no default. */
  readonly count: number | undefined
  readonly read: readonly Reading[]
  /** An option that is set to something other than a number. */
  readonly unknown?: string | undefined
}

const LIMIT_VARIABLE =
  /(?:WORKERS?|THREADS|CONCURRENCY|PROCESSES|MAX_CHILDREN|TIMEOUT|POOL(?:_SIZE)?)(?:_(?:MS|SEC|SECONDS|COUNT|AMOUNT|MAX))?$/
const LIMIT_FLAG =
  /^--[\w.-]{0,40}(?:workers|threads|concurrency|processes|timeout|backlog|harakiri|connections)(?==|$)/
const MAX_QUOTED_LIMITS = 6
/** A plain path, which a note may quote. */
const FILE_NAME = /^[\w./:-]{1,45}$/
const SCRIPT = /\.(?:ba)?sh$/

function readOption({ variables, words }: SimpleCommand, { flags = [], variable }: Option = {}): Reading | undefined {
  const given = words.flatMap((word, index) =>
    flags.flatMap((source) => {
      if (word === source) return { source, text: words[index + 1] ?? '' }
      const isAttached = word.startsWith(source.length === 2 ? source : `${source}=`)
      return isAttached ? { source, text: word.slice(source.length).replace(/^=/, '') } : []
    }),
  )
  const found = [...variables].find(([key]) => variable?.test(key))
  return given.at(-1) ?? (found && { source: found[0], text: found[1] })
}

function isSet(command: SimpleCommand, option: Server['async']): boolean {
  const text = readOption(command, option)?.text
  return text !== undefined && !isUnresolved(text) && option!.value.test(text)
}

/** Takes the maximum from Puma's `min:max` and Celery's `max,min`. 0 worker processes means a single one. */
function toCount({ text }: Reading): number | undefined {
  const digits = /^(?:\d+:)?(\d+)(?:,\d+)?$/.exec(text)?.[1]
  return digits === undefined ? undefined : Number(digits) || 1
}

const findFile = (invocation: Invocation): string | undefined =>
  readOption(invocation, invocation.server.file)?.text ?? invocation.words.find((word) => /^[^-].*\.ini$/.test(word))

/** Multiplies a server's factors. */
function countWorkers(invocation: Invocation): Workers {
  const { server } = invocation
  if (isSet(invocation, server.serial)) return { count: 1, read: [readOption(invocation, server.serial)!] }
  const readings = server.factors.map(
    (factor) => readOption(invocation, factor.override) ?? readOption(invocation, factor),
  )
  const counts = readings.map((reading) => reading && toCount(reading))
  const read = readings.flatMap((reading, index) => (reading && counts[index] !== undefined ? reading : []))
  const mode = [server.async, server.serial].map((option) => readOption(invocation, option))
  const unknown =
    readings.find((reading) => reading && !read.includes(reading)) ?? mode.find((own) => own && isUnresolved(own.text))
  const product = server.factors.reduce((all, factor, index) => all * (counts[index] ?? factor.default ?? NaN), 1)
  return {
    count: Number.isNaN(product) ? undefined : Math.min(UNLIMITED, product),
    read,
    unknown: unknown?.source,
  }
}

/**
 * Whether the command's own flags give the count. A variable is no proof, because a script or a configuration file
 * decides whether it applies. A factor without a flag must have nothing else that may set it.
 */
function isStated(invocation: Invocation): boolean {
  const { own, server } = invocation
  const { count, unknown } = countWorkers(invocation)
  const command = { ...invocation, words: own, variables: new Map() }
  const flagged = countWorkers(command)
  if (unknown || flagged.read.length === 0 || flagged.count !== count) return false
  const hasUnread =
    findFile(invocation) !== undefined ||
    server.factors.some((factor) => factor.isInFile && !readOption(command, factor)) ||
    own.some((word, index) => /^[$`]/.test(word) && !/^-[^=]*$/.test(own[index - 1] ?? ''))
  return flagged.read.length === server.factors.length || !hasUnread
}

/** Adds up the servers that run side by side. Of those in a script's branches, the last one counts. */
function guessSeveral(invocations: readonly Invocation[]): GuessedWorkers {
  const running = invocations.filter((own) => own.isBackground || own === invocations.at(-1))
  const sum = running.reduce((all, own) => all + (countWorkers(own).count ?? NaN), 0)
  return {
    count: Number.isNaN(sum) ? undefined : Math.min(UNLIMITED, sum),
    note:
      running.length > 1
        ? `Its command starts ${running.length} servers, which may not share their work.`
        : 'Its command can start one of several servers.',
  }
}

function invoke(server: Server, command: SimpleCommand, own: readonly string[]): Invocation {
  const more = [...command.variables].flatMap(([key, text]) =>
    server.moreArguments?.test(key) ? splitWords(text).flat() : [],
  )
  return { ...command, server, own, words: [...more, ...own] }
}

/**
 * Finds where a container starts its server, which a script may do in several branches. Containers often share an
 * environment, so variables alone identify only a server for the container's kind of `work`.
 */
function findInvocations(
  commands: readonly SimpleCommand[],
  last: SimpleCommand,
  work: Work | undefined,
): readonly Invocation[] {
  const started = (server: Server, command: SimpleCommand): readonly Invocation[] => {
    const own = server.findArguments(command.words)
    return own ? [invoke(server, command, own)] : []
  }
  const suits = (server: Server): boolean => (server.work ?? 'requests') === work
  const named = commands.flatMap((command) => servers.flatMap((server) => started(server, command)).slice(0, 1))
  if (named[0]) return named.some(({ server }) => suits(server)) ? named.filter(({ server }) => suits(server)) : named
  const settings = [...last.variables].map(([key, text]) => `${key.slice(-100)}=${text.slice(0, 1000)}`)
  const isMarked = (server: Server): boolean =>
    settings.some((setting) => server.marker?.test(setting)) ||
    countWorkers({ ...invoke(server, last, []), variables: new Map() }).read.length > 0
  const marked = servers.find((server) => suits(server) && isMarked(server))
  // Without a program, the words are arguments of the image's entry point.
  if (marked) return [invoke(marked, last, last.words[0]?.startsWith('-') ? last.words : [])]
  return commands.flatMap((command) => started(anyWorker, command)).filter((own) => countWorkers(own).read[0])
}

/** Lists the flags and variables that look like limits, with their values. Nothing else of a variable is quoted. */
function findLimits(command: SimpleCommand): readonly Reading[] {
  const flags = new Set(command.words.flatMap((word) => LIMIT_FLAG.exec(word)?.[0] ?? []))
  return [
    ...[...flags].map((flag) => readOption(command, { flags: [flag] })!),
    ...[...command.variables].flatMap(([source, text]) =>
      LIMIT_VARIABLE.test(source.slice(-100)) ? { source, text } : [],
    ),
  ].flatMap(({ source, text }) => {
    const value = /^\d[\d.]*[a-z]{0,3}/.exec(text)?.[0]
    return value ? { source, text: value } : []
  })
}

const quote = ({ source, text }: Reading): string => `${source} ${text}`

/** Joins as many limits as fit in a label, and counts the rest. */
function joinLimits(limits: readonly string[]): string {
  let count = Math.min(limits.length, MAX_QUOTED_LIMITS)
  while (count > 2 && formatList(limits, count).length > MAX_LABEL_LENGTH) count -= 1
  return formatList(limits, count).slice(0, MAX_LABEL_LENGTH)
}

/** Finds the script that starts a server which the command does not name. */
function findStartScript({ words }: SimpleCommand): string | undefined {
  const own = afterWrapper(words)
  const script = own.findLast((word) => SCRIPT.test(word)) ?? (own.length === 1 && /^\.?\//.test(own[0]!) && own[0])
  return script && FILE_NAME.test(script) ? script : undefined
}

/** Says where a guess comes from, and where the real value probably is. */
function explainGuess(invocation: Invocation, { count, read, unknown }: Workers, script: string | undefined): string {
  const { name, usualFile } = invocation.server
  const file = findFile(invocation)
  const place = file !== undefined && FILE_NAME.test(file) ? file : (script ?? usualFile)
  const basis = unknown
    ? `The files give no value for ${unknown}.`
    : read[0]
      ? `The files give only ${formatList(read.map(quote))}.`
      : `${name}’s default is ${count ?? 'the number of CPUs'}.`
  return (place && !unknown ? `${basis} Look in ${place}.` : basis).slice(0, MAX_LABEL_LENGTH)
}

/** Reads how many requests or jobs a replica handles at a time from the command and environment of a common server. */
export function readWorkers(
  configuration: readonly Setting[],
  work: Work | undefined,
  notify: (notice: string) => void,
): { readonly workers?: number; readonly guessedWorkers?: GuessedWorkers; readonly unusedLimits?: string } {
  const commands = listCommands(configuration)
  const last = commands.at(-1) ?? { words: [], variables: new Map(configuration.map(({ key, text }) => [key, text])) }
  const invocations = findInvocations(commands, last, work)
  const main = invocations.at(-1)
  const isAsync = (own: Invocation): boolean => own.server.factors.length === 0 || isSet(own, own.server.async)
  const counted = main && !isAsync(main) ? countWorkers(main) : undefined
  const unused = findLimits(main ?? { ...last, words: afterWrapper(last.words) }).filter(
    ({ source }) => !counted?.read.some((own) => own.source === source),
  )
  if (unused[0]) notify(`These limits were read but not used: ${listNames(unused.map(({ source }) => source))}.`)
  const omitted = unused[0] ? { unusedLimits: joinLimits(unused.map(quote)) } : {}
  const script = findStartScript(last)
  if (!main) return { ...omitted, ...(script && work && { guessedWorkers: { note: `Look in ${script}.` } }) }
  if (!counted) {
    notify(`${main.server.name} serves many requests in each process here, so “workers” is guessed.`)
    return omitted
  }
  const { count, read } = counted
  const isAlone = invocations.length === 1
  if (count !== undefined && isAlone && isStated(main)) {
    notify(
      `“workers” is ${count}, from ${formatList(read.map(quote))} of ${main.server.name}.` +
        (read.length < main.server.factors.length ? ' Its other settings are assumed to be the defaults.' : ''),
    )
    return { workers: count, ...omitted }
  }
  const guessedWorkers = isAlone ? { count, note: explainGuess(main, counted, script) } : guessSeveral(invocations)
  notify(`“workers” is guessed. ${guessedWorkers.note}`)
  return { ...omitted, guessedWorkers }
}
