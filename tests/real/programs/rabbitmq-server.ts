import { randomUUID } from 'node:crypto'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { LOOPBACK } from '../loopback.ts'
import { freePort, type Sandbox } from '../sandbox.ts'

/** Debian's `rabbitmq-server` command switches to the system service's account and folders. This script does not. */
const SERVER = '/usr/lib/rabbitmq/bin/rabbitmq-server'
const RELEASES = '/usr/lib/rabbitmq/lib'
const NODE = 'setpoint@localhost'

export const rabbitVersion = (): string | undefined =>
  existsSync(SERVER) ? /\d+\.\d+\.\d+/.exec(readdirSync(RELEASES).join())?.[0] : undefined

async function startBroker(sandbox: Sandbox): Promise<string> {
  const { directory } = sandbox
  const port = await freePort()
  const mapperPort = await freePort()
  const distributionPort = await freePort()
  const password = randomUUID()
  // Erlang would otherwise start its port mapper as a daemon, on every interface.
  await sandbox.serve('epmd', ['-d', '-address', LOOPBACK, '-port', String(mapperPort)], /epmd running/)
  const config = [`listeners.tcp.1 = ${LOOPBACK}:${port}`, 'default_user = setpoint', `default_pass = ${password}`]
  const erlangFlags = [
    `-sname ${NODE} -start_epmd false`,
    `-kernel inet_dist_use_interface {${LOOPBACK.replaceAll('.', ',')}}`,
    `-kernel inet_dist_listen_min ${distributionPort} -kernel inet_dist_listen_max ${distributionPort}`,
  ]
  const env = {
    HOME: directory,
    LANG: 'C.UTF-8',
    ERL_EPMD_ADDRESS: LOOPBACK,
    ERL_EPMD_PORT: String(mapperPort),
    RABBITMQ_NODENAME: NODE,
    RABBITMQ_DIST_PORT: String(distributionPort),
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: erlangFlags.join(' '),
    RABBITMQ_SCHEDULER_BIND_TYPE: 'u',
    RABBITMQ_CONF_ENV_FILE: join(directory, 'absent.conf'),
    RABBITMQ_CONFIG_FILE: sandbox.write('rabbitmq.conf', `${config.join('\n')}\n`),
    RABBITMQ_CONFIG_FILES: join(directory, 'absent.d'),
    RABBITMQ_ADVANCED_CONFIG_FILE: join(directory, 'absent.config'),
    RABBITMQ_ENABLED_PLUGINS_FILE: sandbox.write('plugins', '[].\n'),
    RABBITMQ_MNESIA_BASE: join(directory, 'data'),
    RABBITMQ_LOG_BASE: directory,
    RABBITMQ_LOGS: '-',
  }
  await sandbox.serve(SERVER, [], /Server startup complete/, { env })
  return `amqp://setpoint:${password}@${LOOPBACK}:${port}?noDelay=true`
}

let broker: Promise<string> | undefined

/** Returns the URL of a broker. Starting one takes seconds of CPU time, so the runs of a batch share it. */
export function sharedBroker(sandbox: Sandbox): Promise<string> {
  if (!broker) {
    broker = startBroker(sandbox)
    sandbox.defer(() => {
      broker = undefined
    })
  }
  return broker
}
