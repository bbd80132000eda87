/** A setting of a server. A flag wins over a variable, and the last of several flags wins. */
export interface Option {
  readonly flags?: readonly string[]
  readonly variable?: RegExp
}

/** What a container handles. */
export type Work = 'requests' | 'jobs'

/** An option by which the number of workers is multiplied. */
export interface Factor extends Option {
  /** An option that replaces this one. */
  readonly override?: Option
  /** The server's documented default. Absent if it depends on the machine. */
  readonly default?: number
  /** The server's usual configuration file sets it, so the default is unlikely to apply. */
  readonly isInFile?: true
}

/** A server that handles one request or job for each of its threads. */
export interface Server {
  readonly name: string
  /** Returns the server's own arguments, if these words start it. */
  readonly findArguments: (words: readonly string[]) => readonly string[] | undefined
  /** Matches a variable, as `NAME=value`, that identifies it if the command is in the image. */
  readonly marker?: RegExp
  /** Default: requests. */
  readonly work?: Work
  /** Empty if each process serves many requests at once. */
  readonly factors: readonly Factor[]
  /** Variables that hold further arguments. */
  readonly moreArguments?: RegExp
  /** The option that names its configuration file, and where that usually is. */
  readonly file?: Option
  readonly usualFile?: string
  /** An option with which a process serves many requests at once, or the server handles only one. */
  readonly async?: Option & { readonly value: RegExp }
  readonly serial?: Option & { readonly value: RegExp }
}

/** Programs whose arguments may name a server without starting it. */
const UTILITY = /^(?:echo|printf|pip3?|gem|ap[kt]|apt-get|mkdir|rm|cp|ln|cd|cat|touch|chown|chmod|pkill|which|test|\[)$/

const baseName = (word: string): string => word.slice(word.lastIndexOf('/') + 1)

/** Drops a wrapper with its options, as in `wait-for db:5432 -t 60 -- program`. */
export const afterWrapper = (words: readonly string[]): readonly string[] => words.slice(words.lastIndexOf('--') + 1)

/** The arguments are the words after the program's name, which may follow a launcher such as `bundle exec`. */
const program =
  (name: RegExp, subcommand?: RegExp): Server['findArguments'] =>
  (all) => {
    const words = name.test(baseName(all[0]!)) ? all : afterWrapper(all)
    const at = words.findIndex((word) => !word.startsWith('-') && name.test(baseName(word)))
    const own = words.slice(at + 1)
    const starts = at >= 0 && !UTILITY.test(baseName(words[0]!))
    return starts && (!subcommand || own.some((word) => subcommand.test(word))) ? own : undefined
  }

const either =
  (...finders: readonly Server['findArguments'][]): Server['findArguments'] =>
  (words) =>
    finders.map((find) => find(words)).find(Boolean)

/** Spring Boot takes a property as an argument or as a system property. */
const properties = (...names: readonly string[]): readonly string[] =>
  names.flatMap((name) => [`--${name}`, `-D${name}`])

/** The variables in which start scripts conventionally take a server's arguments, such as `GUNICORN_OPTS`. */
const argumentsOf = (prefix: string): RegExp =>
  new RegExp(`(?:^|_)${prefix}_(?:(?:CMD|EXTRA|WORKER)_)?(?:ARGS|OPTS|OPTIONS|FLAGS|PARAMS)$`)

export const servers: readonly Server[] = [
  {
    name: 'Gunicorn',
    findArguments: program(/^gunicorn$/),
    marker: /^\w*GUNICORN_/,
    factors: [
      {
        flags: ['--workers', '-w'],
        variable: /GUNICORN_(?:NUM_)?(?:WORKERS|PROCESSES)$|^WEB_CONCURRENCY$/,
        default: 1,
      },
      { flags: ['--threads'], variable: /GUNICORN_(?:NUM_)?THREADS$/, default: 1 },
    ],
    moreArguments: argumentsOf('GUNICORN'),
    file: { flags: ['--config', '-c'] },
    usualFile: 'gunicorn.conf.py',
    async: { flags: ['--worker-class', '-k'], variable: /WORKER_CLASS$/, value: /^(?!.*\b(?:sync|gthread)\b)./ },
  },
  {
    name: 'uWSGI',
    findArguments: program(/^uwsgi$/),
    marker: /^UWSGI_/,
    factors: [
      { flags: ['--processes', '--workers', '-p'], variable: /^UWSGI_(?:PROCESSES|WORKERS)$/, default: 1 },
      { flags: ['--threads'], variable: /^UWSGI_THREADS$/, default: 1 },
    ],
    moreArguments: argumentsOf('UWSGI'),
    file: { flags: ['--ini', '--yaml', '--yml', '-y', '--xml', '-x', '--json', '-j'], variable: /^UWSGI_INI$/ },
    usualFile: 'uwsgi.ini',
    async: { flags: ['--gevent', '--async', '--asyncio'], variable: /^UWSGI_GEVENT$/, value: /./ },
  },
  {
    name: 'Waitress',
    findArguments: program(/^waitress(?:-serve)?$/),
    factors: [{ flags: ['--threads'], default: 4 }],
    moreArguments: argumentsOf('WAITRESS'),
  },
  { name: 'The ASGI server', findArguments: program(/^(?:uvicorn|hypercorn|daphne)$/), factors: [] },
  {
    name: 'Celery',
    findArguments: program(/^celery$/, /^worker$/),
    marker: /^CELERYD?_(?:WORKER_)?CONCURRENCY=/,
    work: 'jobs',
    factors: [
      {
        flags: ['--concurrency', '-c'],
        variable: /^CELERYD?_(?:WORKER_)?CONCURRENCY$/,
        override: { flags: ['--autoscale'] },
      },
    ],
    moreArguments: argumentsOf('CELERYD?'),
    usualFile: 'the Celery settings (worker_concurrency)',
    serial: { flags: ['--pool', '-P'], value: /^solo$/ },
  },
  {
    name: 'RQ',
    findArguments: either(program(/^rq$/, /^worker-pool$/), program(/^rqworker-pool$/)),
    work: 'jobs',
    factors: [{ flags: ['--num-workers', '-n'], default: 1 }],
  },
  {
    name: 'RQ',
    // Here, `-n` is the worker's name.
    findArguments: either(program(/^rq$/, /^worker$/), program(/^rqworker$/)),
    work: 'jobs',
    factors: [{ default: 1 }],
  },
  {
    name: 'Sidekiq',
    findArguments: program(/^sidekiq$/),
    marker: /^SIDEKIQ_CONCURRENCY=/,
    work: 'jobs',
    factors: [{ flags: ['--concurrency', '-c'], variable: /^(?:SIDEKIQ_CONCURRENCY|RAILS_MAX_THREADS)$/, default: 5 }],
    moreArguments: argumentsOf('SIDEKIQ'),
    usualFile: 'config/sidekiq.yml',
    file: { flags: ['--config', '-C'] },
  },
  {
    name: 'Puma',
    findArguments: either(program(/^puma$/), program(/^rails$/, /^(?:s|server)$/)),
    marker: /^(?:PUMA_|RAILS_MAX_THREADS)/,
    factors: [
      { flags: ['--workers', '-w'], variable: /^(?:WEB_CONCURRENCY|PUMA_WORKERS)$/, default: 1 },
      {
        flags: ['--threads', '-t'],
        variable: /^(?:(?:PUMA_|RAILS_)?MAX_THREADS|PUMA_THREADS)$/,
        default: 5,
        isInFile: true,
      },
    ],
    moreArguments: argumentsOf('PUMA'),
    file: { flags: ['--config', '-C'] },
    usualFile: 'config/puma.rb',
  },
  {
    name: 'Tomcat',
    // Its options name it, so they cannot belong to another program.
    findArguments: (words) =>
      words.some((word) => /^-[-D](?:server\.tomcat|spring\.threads)\./.test(word)) ? words : undefined,
    marker: /^SERVER_TOMCAT_|-Dserver\.tomcat\./,
    factors: [
      {
        flags: properties('server.tomcat.threads.max', 'server.tomcat.max-threads'),
        variable: /^SERVER_TOMCAT_(?:THREADS_MAX|MAX_?THREADS)$/,
        default: 200,
      },
    ],
    moreArguments: /^(?:JAVA(?:_TOOL)?_OPT(?:ION)?S|JDK_JAVA_OPTIONS|CATALINA_OPTS)$/,
    usualFile: 'application.properties or application.yml',
    async: {
      flags: properties('spring.threads.virtual.enabled'),
      variable: /THREADS_VIRTUAL_ENABLED$/,
      value: /^true$/i,
    },
  },
  {
    name: 'PHP-FPM',
    findArguments: program(/^php-fpm[\d.]*$/),
    marker: /^\w*MAX_CHILDREN=/,
    // The default is that of the pool configuration that PHP ships.
    factors: [{ variable: /(?:PM|FPM)_MAX_CHILDREN$/, default: 5 }],
    usualFile: 'php-fpm.d/www.conf',
  },
]

export const anyWorker: Server = {
  name: 'the worker',
  findArguments: program(/worker\b/),
  factors: [{ flags: ['--concurrency'] }],
}
