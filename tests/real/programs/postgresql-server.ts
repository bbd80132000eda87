import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { chownSync, existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { ClientConfig } from 'pg'
import { commandVersion } from '../installed.ts'
import { LOOPBACK } from '../loopback.ts'
import { freePort, type ProcessOptions, type Sandbox } from '../sandbox.ts'

const DEBIAN_VERSIONS = '/usr/lib/postgresql'
const USER = 'setpoint'

/** Debian keeps the server's programs outside the PATH, in one folder per major version. */
function programPath(name: string): string {
  const versions = existsSync(DEBIAN_VERSIONS) ? readdirSync(DEBIAN_VERSIONS) : []
  const paths = versions
    .sort((a, b) => Number(b) - Number(a))
    .map((version) => join(DEBIAN_VERSIONS, version, 'bin', name))
  return paths.find((path) => existsSync(path)) ?? name
}

export const postgresVersion = (): string | undefined =>
  commandVersion(programPath('postgres'), '--version', /\d+\.\d+/)

/** PostgreSQL refuses to run as root, so root lends the sandbox to `nobody`. */
function unprivilegedAccount({ directory }: Sandbox): ProcessOptions['account'] {
  if (process.getuid?.() !== 0) return undefined
  const id = (flag: string): number => Number(execFileSync('id', [flag, 'nobody'], { encoding: 'utf8' }))
  const account = { uid: id('-u'), gid: id('-g') }
  chownSync(directory, account.uid, account.gid)
  return account
}

/** Creates a cluster in the sandbox, starts it on loopback and returns how to connect to it. */
export async function startPostgres(sandbox: Sandbox, maxConnections: number): Promise<ClientConfig> {
  const account = unprivilegedAccount(sandbox)
  const password = randomUUID()
  const passwordFile = sandbox.write('password', password)
  if (account) chownSync(passwordFile, account.uid, account.gid)
  const init = [
    '--pgdata=data',
    '--no-sync',
    '--no-locale',
    '--auth=password',
    `--username=${USER}`,
    `--pwfile=${passwordFile}`,
  ]
  const { output, status } = await sandbox.execute(programPath('initdb'), init, { account })
  if (status !== 0) throw new Error(`initdb failed:\n${output}`)
  const port = await freePort()
  const settings = [
    `listen_addresses=${LOOPBACK}`,
    `port=${port}`,
    'unix_socket_directories=',
    `max_connections=${maxConnections}`,
    'superuser_reserved_connections=0',
    'shared_buffers=8MB',
    'dynamic_shared_memory_type=mmap',
    'fsync=off',
  ]
  const args = ['-D', 'data', ...settings.flatMap((setting) => ['-c', setting])]
  // SIGQUIT is an immediate shutdown, which still ends the backends and frees the shared memory.
  await sandbox.serve(programPath('postgres'), args, /ready to accept connections/, { account, stopSignal: 'SIGQUIT' })
  return { host: LOOPBACK, port, user: USER, password, database: 'postgres', ssl: false }
}
