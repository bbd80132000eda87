import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import type { Millis } from '../../src/base/units.ts'
import { childEnvironment } from './installed.ts'
import { LOOPBACK, requireLoopback } from './loopback.ts'

const MAX_EVENTS = 500
const MAX_OUTPUT = 100_000

/** Below the ephemeral range, so that no stub or client takes a port before its program binds it. */
let nextPort = randomInt(20_000, 30_000)

/** Finds a port for a child process by binding it briefly. */
export async function freePort(): Promise<number> {
  const port = nextPort++
  const server = createServer().listen(port, LOOPBACK)
  try {
    await once(server, 'listening')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return freePort()
    throw error
  }
  await once(server.close(), 'close')
  return port
}

export interface ProcessOptions {
  readonly env?: Readonly<Record<string, string>>
  /** The account to run as, for a program that refuses to run as root. */
  readonly account?: { readonly uid: number; readonly gid: number } | undefined
  /** Replaces SIGKILL for a program that must release something outside the sandbox's folder. */
  readonly stopSignal?: NodeJS.Signals
  readonly onOutput?: (output: string) => void
}

/** Kills a child and its descendants, such as Varnish's cache process. */
function killGroup({ exitCode, pid, signalCode }: ChildProcessWithoutNullStreams, signal: NodeJS.Signals): void {
  if (pid !== undefined && exitCode === null && signalCode === null) process.kill(-pid, signal)
}

/** Owns the files, processes, listeners and load of one run, and releases them together. */
export class Sandbox {
  static readonly #open = new Set<Sandbox>()
  readonly directory = mkdtempSync(join(tmpdir(), 'setpoint-real-'))
  /** The longest that a replayed event started behind schedule. */
  lateness: Millis = 0
  readonly #cleanups: (() => unknown)[] = []

  constructor() {
    Sandbox.#open.add(this)
  }

  /** Synchronous, so that it can run in an exit handler. */
  static closeAll(): void {
    for (const sandbox of Sandbox.#open) sandbox.close()
  }

  close(): void {
    Sandbox.#open.delete(this)
    for (const cleanup of this.#cleanups.splice(0).reverse()) cleanup()
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 })
  }

  defer(cleanup: () => unknown): void {
    this.#cleanups.push(cleanup)
  }

  /** Writes a configuration file after checking its addresses, and returns its path. */
  write(name: string, text: string): string {
    const path = join(this.directory, name)
    writeFileSync(path, requireLoopback(text))
    return path
  }

  /** Starts a stub on loopback and returns its port. */
  async listen(server: Server): Promise<number> {
    this.defer(() => server.close())
    server.on('connection', (socket) => this.defer(() => socket.destroy()))
    await once(server.listen(0, LOOPBACK), 'listening')
    return (server.address() as AddressInfo).port
  }

  /** Runs a command to completion. */
  async execute(
    command: string,
    args: readonly string[],
    { account, env, onOutput, stopSignal = 'SIGKILL' }: ProcessOptions = {},
  ): Promise<{ status: number | null; output: string }> {
    this.#requireOpen()
    requireLoopback(args.join(' '))
    const child = spawn(command, args, {
      cwd: this.directory,
      env: { ...childEnvironment, ...env },
      detached: true,
      ...account,
    })
    this.defer(() => killGroup(child, stopSignal))
    let output = ''
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk: Buffer) => {
        output = (output + chunk.toString()).slice(-MAX_OUTPUT)
        onOutput?.(output)
      })
    await once(child, 'close')
    return { status: child.exitCode, output }
  }

  /** Starts a server and waits for its own log to report readiness. An open port could belong to another process. */
  serve(command: string, args: readonly string[], ready: RegExp, options: ProcessOptions = {}): Promise<void> {
    return new Promise((resolve, reject) => {
      this.execute(command, args, { ...options, onOutput: (output) => ready.test(output) && resolve() }).then(
        ({ output }) => reject(new Error(`${command} exited during startup:\n${output.slice(-2000)}`)),
        reject,
      )
    })
  }

  /** Performs each event at its time from now, without waiting for earlier ones to finish. */
  replay<Event extends { readonly at: Millis }, Result>(
    events: readonly Event[],
    perform: (event: Event, index: number) => Result | Promise<Result>,
    maxEvents = MAX_EVENTS,
  ): Promise<Result[]> {
    if (events.length > maxEvents) throw new Error(`A run may replay ${maxEvents} events, not ${events.length}.`)
    const start = performance.now()
    return Promise.all(
      events.map(async (event, index) => {
        await delay(Math.max(0, start + event.at - performance.now()))
        this.#requireOpen()
        this.lateness = Math.max(this.lateness, performance.now() - start - event.at)
        return perform(event, index)
      }),
    )
  }

  #requireOpen(): void {
    if (!Sandbox.#open.has(this)) throw new Error('The run has ended.')
  }
}
