import { formatList } from '../../base/word-list.ts'
import { MAX_LABEL_LENGTH, UNLIMITED } from '../format/limits.ts'
import { commandLineOf, type Setting } from './brokers.ts'
import { listNames } from './topology.ts'

/** A number that a flag or variable gives, with the text that notices quote. */
interface Count {
  readonly value: number
  readonly source: string
}

/** Where a count can be stated. A flag wins over a variable. */
interface Factor {
  /** A pattern for the flag's names. */
  readonly flags?: string
  readonly variable?: RegExp
}

/** What a container handles. */
type Work = 'requests' | 'jobs'

/** A background container that takes no jobs runs on a schedule, and has no workers. */
export function workOf(isBackground: boolean, takesJobs: boolean): Work | undefined {
  if (takesJobs) return 'jobs'
  return isBackground ? undefined : 'requests'
}

/** A server that handles one request or job for each of its threads. Their number is the product of its factors. */
interface Server {
  readonly name: string
  readonly command: RegExp
  /** Variables that identify it if the command is in the image. */
  readonly marker?: RegExp
  /** Default: requests. */
  readonly work?: Work
  readonly factors: readonly Factor[]
  /** The count of an omitted factor, where that is not 1. */
  readonly defaults?: readonly number[]
  /** Settings with which a process serves many requests at once. */
  readonly async?: RegExp
}

const program = (name: string): RegExp => new RegExp(String.raw`(?:^|[\s/"'])(?:${name})(?:[\s"']|$)`)

const servers: readonly Server[] = [
  {
    name: 'Gunicorn',
    command: program('gunicorn'),
    marker: /GUNICORN_/,
    factors: [
      { flags: '--workers|-w', variable: /GUNICORN_(?:NUM_)?(?:WORKERS|PROCESSES)$|^WEB_CONCURRENCY$/ },
      { flags: '--threads', variable: /GUNICORN_(?:NUM_)?THREADS$/ },
    ],
    async: /(?:-k|worker.class)[\s="']*\S*(?:gevent|eventlet|uvicorn|tornado|aiohttp|meinheld)/i,
  },
  {
    name: 'uWSGI',
    command: program('uwsgi'),
    marker: /^UWSGI_/,
    factors: [
      { flags: '--processes|--workers|-p', variable: /^UWSGI_(?:PROCESSES|WORKERS)$/ },
      { flags: '--threads', variable: /^UWSGI_THREADS$/ },
    ],
    async: /--(?:gevent|async)\b|UWSGI_GEVENT/,
  },
  { name: 'Waitress', command: program('waitress-serve'), factors: [{ flags: '--threads' }] },
  {
    name: 'Celery',
    command: /celery\b.*\sworker\b/,
    marker: /^CELERYD?_(?:WORKER_)?CONCURRENCY$/,
    work: 'jobs',
    factors: [{ flags: '--autoscale|--concurrency|-c', variable: /^CELERYD?_(?:WORKER_)?CONCURRENCY$/ }],
  },
  {
    name: 'Sidekiq',
    command: program('sidekiq'),
    marker: /^SIDEKIQ_CONCURRENCY$/,
    work: 'jobs',
    factors: [{ flags: '--concurrency|-c', variable: /^(?:SIDEKIQ_CONCURRENCY|RAILS_MAX_THREADS)$/ }],
  },
  {
    name: 'Puma',
    command: program('puma|rails s|rails server'),
    marker: /^(?:PUMA_|RAILS_MAX_THREADS)/,
    factors: [
      { flags: '--workers|-w', variable: /^(?:WEB_CONCURRENCY|PUMA_WORKERS)$/ },
      { flags: '--threads|-t', variable: /^(?:(?:PUMA_|RAILS_)?MAX_THREADS|PUMA_THREADS)$/ },
    ],
    defaults: [1, 5],
  },
  {
    name: 'Tomcat',
    command: /server\.tomcat\./,
    marker: /^SERVER_TOMCAT_/,
    factors: [
      {
        flags: String.raw`(?:--|-D)server\.tomcat\.(?:threads\.max|max-threads)`,
        variable: /^SERVER_TOMCAT_(?:THREADS_MAX|MAX_?THREADS)$/,
      },
    ],
    async: /threads.virtual.enabled[\s=]+true/i,
  },
  {
    name: 'PHP-FPM',
    command: program(String.raw`php-fpm[\d.]*`),
    marker: /MAX_CHILDREN$/,
    factors: [{ variable: /(?:PM|FPM)_MAX_CHILDREN$/ }],
  },
]

const anyWorker: Server = { name: 'the worker', command: /worker\b/, factors: [{ flags: '--concurrency' }] }

/** Variables that hold further options of a command. */
const OPTIONS = /^(?:GUNICORN_CMD_ARGS|JAVA(?:_TOOL)?_OPT(?:ION)?S|JDK_JAVA_OPTIONS|CATALINA_OPTS)$/
const LIMIT_VARIABLE =
  /(?:WORKERS?|THREADS|CONCURRENCY|PROCESSES|MAX_CHILDREN|TIMEOUT|POOL(?:_SIZE)?)(?:_(?:MS|SEC|SECONDS|COUNT|AMOUNT|MAX))?$/
const LIMIT_FLAG =
  /(?<![^\s"'])(--[\w.-]{0,40}(?:workers|threads|concurrency|processes|timeout|backlog|harakiri|connections))[= ](\d[\w.]*)/g
const CONFIGURATION_FILE = /\s(?:-[cC]|--config|--ini)[= ]\S*[./:]\w/
const MAX_OPTIONS_LENGTH = 5000
const MAX_QUOTED_LIMITS = 6

/** Returns the command line, with the variables that its shell would expand. */
function commandOf(configuration: readonly Setting[], variables: ReadonlyMap<string, string>): string {
  const options = configuration.flatMap(({ key, text }) => (OPTIONS.test(key) ? text.slice(0, MAX_OPTIONS_LENGTH) : []))
  return (
    [...options, commandLineOf(configuration)]
      .join(' ')
      .replace(/\$\{(\w+):?-(\w+)\}|\$\{?(\w+)\}?/g, (whole, key: string, fallback: string, bare: string) =>
        (variables.get(key ?? bare) || fallback || whole).slice(0, 100),
      )
      .replace(/\\?\s+/g, ' ')
      // The option of a shell is not that of the server.
      .replace(/sh -\w*c /g, 'sh ')
  )
}

function findCount(
  { flags, variable }: Factor,
  command: string,
  variables: ReadonlyMap<string, string>,
): Count | undefined {
  // Puma's threads are `min:max`.
  const pattern = new RegExp(String.raw`(?<![^\s"'])(${flags})[= ]?["']?(?:\d+:)?(\d+)\b`, 'g')
  const flag = flags === undefined ? undefined : [...command.matchAll(pattern)].at(-1)
  if (flag) return { value: Number(flag[2]), source: flag[1]! }
  const found = [...variables].find(([key, text]) => variable?.test(key) && /^\d+$/.test(text))
  return found && { value: Number(found[1]), source: found[0] }
}

/** Lists the flags and variables that look like limits, with their values. Nothing else of a variable is quoted. */
const findLimits = (command: string, variables: ReadonlyMap<string, string>): ReadonlyMap<string, string> =>
  new Map([
    ...[...command.matchAll(LIMIT_FLAG)].map(([, flag, value]) => [flag!, value!] as const),
    ...[...variables].flatMap(([key, text]) => {
      const value = LIMIT_VARIABLE.test(key.slice(-100)) && /^\d[\d.]*[a-z]{0,3}/.exec(text)?.[0]
      return value ? [[key, value] as const] : []
    }),
  ])

/** Joins as many limits as fit in a label, and counts the rest. */
function joinLimits(limits: readonly string[]): string {
  let count = Math.min(limits.length, MAX_QUOTED_LIMITS)
  while (count > 2 && formatList(limits, count).length > MAX_LABEL_LENGTH) count -= 1
  return formatList(limits, count).slice(0, MAX_LABEL_LENGTH)
}

/**
 * Reads how many requests or jobs a replica handles at a time from the command and environment of a common server.
 * Containers often share an environment, so variables alone identify only a server for the container's kind of `work`.
 */
export function readWorkers(
  configuration: readonly Setting[],
  work: Work | undefined,
  notify: (notice: string) => void,
): { readonly workers?: number; readonly unusedLimits?: string } {
  const variables = new Map(configuration.map(({ key, text }) => [key, text]))
  const command = commandOf(configuration, variables)
  const keys = [...variables.keys()]
  const server =
    servers.find((own) => own.command.test(command)) ??
    servers.find((own) => (own.work ?? 'requests') === work && keys.some((key) => own.marker?.test(key))) ??
    (anyWorker.command.test(command) ? anyWorker : undefined)
  const settings = [command, ...configuration.map(({ key, text }) => `${key}=${text.slice(0, 100)}`)]
  const isAsync = settings.some((text) => server?.async?.test(text))
  const counts = isAsync ? [] : (server?.factors ?? []).map((factor) => findCount(factor, command, variables))
  const stated = counts.filter((count) => count !== undefined)
  const unused = [...findLimits(command, variables)].filter(([name]) => !stated.some(({ source }) => source === name))
  if (unused[0]) notify(`These limits were read but not used: ${listNames(unused.map(([name]) => name))}.`)
  const omitted = unused[0] ? { unusedLimits: joinLimits(unused.map((limit) => limit.join(' '))) } : {}
  if (isAsync) notify(`${server!.name} serves many requests in each process here, so “workers” is guessed.`)
  if (!server || stated.length === 0) return omitted
  // 0 worker processes means a single one.
  const product = counts.reduce(
    (all, count, index) => all * (count ? count.value || 1 : (server.defaults?.[index] ?? 1)),
    1,
  )
  const workers = Math.min(UNLIMITED, product)
  const mayDiffer = stated.length < counts.length && (CONFIGURATION_FILE.test(command) || !server.command.test(command))
  notify(
    `“workers” is ${workers}, from ${stated.map(({ source, value }) => `${source} ${value}`).join(' and ')} of ${server.name}.` +
      (mayDiffer ? ' Its other settings are assumed to be the defaults.' : ''),
  )
  return { workers, ...omitted }
}
