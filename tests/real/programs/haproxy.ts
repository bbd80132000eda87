import { Agent, request } from 'node:http'
import { connect } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as delay } from 'node:timers/promises'
import type { Millis } from '../../../src/base/units.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { type Case, type Program, replaceRequired } from '../case.ts'
import { aptInstall, commandVersion } from '../installed.ts'
import { LOOPBACK } from '../loopback.ts'
import { freePort } from '../sandbox.ts'
import { startReplica } from '../services.ts'

const spec = `
traffic: { to: web, rate: 6 }
services:
  web:
    serviceTime: 0ms
    pools: { api: { size: 8, timeout: 1s, idleTimeout: 1m } }
    calls: { api: { balancePer: connection } }
  api: { workers: 1, serviceTime: 400ms, distribution: constant }
`

const SCALE_AT: Millis = 10_000
const REPLICAS = 4
const SOCKET = 'admin.sock'

/** Each server is named after its address. All but the first start in maintenance. */
const configOf = (mode: string, port: number, replicas: readonly number[]): string => `global
  maxconn 100
  nbthread 1
  stats socket unix@${SOCKET} mode 600 level admin
defaults
  mode ${mode}
  timeout connect 5s
  timeout client 2m
  timeout server 2m
frontend web
  bind ${LOOPBACK}:${port}
  default_backend api
backend api
  balance roundrobin
${replicas.map((replica, i) => `  server ${LOOPBACK}:${replica} ${LOOPBACK}:${replica}${i > 0 ? ' disabled' : ''}`).join('\n')}
`

/** Returns a request's latency, or undefined if the agent had no connection for it within `timeout`. */
function call(agent: Agent, port: number, timeout: Millis): Promise<Millis | undefined> {
  const sentAt = performance.now()
  return new Promise((resolve, reject) => {
    const sent = request({ agent, host: LOOPBACK, port }, (response) => {
      if (response.statusCode !== 200) reject(new Error(`Status ${response.statusCode}`))
      response.resume().on('end', () => resolve(performance.now() - sentAt))
    })
    const timer = setTimeout(() => {
      resolve(undefined)
      sent.destroy()
    }, timeout)
    sent
      .on('socket', () => clearTimeout(timer))
      .on('error', reject)
      .end()
  })
}

const start: Case['start'] = async (run, sandbox) => {
  const [web, api] = parseSystem(run.text).spec!.services
  const { size, timeout } = web!.pools![0]!
  const work = (): Promise<void> => delay(api!.serviceTime)
  const replicas = await Promise.all(
    Array.from({ length: REPLICAS }, () => startReplica(sandbox, api!, () => undefined, work)),
  )
  const port = await freePort()
  const mode = web!.calls[0]!.balancePer === 'connection' ? 'tcp' : 'http'
  const config = sandbox.write('haproxy.cfg', configOf(mode, port, replicas))
  await sandbox.serve('haproxy', ['-W', '-db', '-f', config], /Loading success/)
  const agent = new Agent({ keepAlive: true, maxSockets: size })
  sandbox.defer(() => agent.destroy())

  async function scaleUp(): Promise<void> {
    const commands = replicas.map((replica) => `enable server api/${LOOPBACK}:${replica}`)
    const socket = connect(join(sandbox.directory, SOCKET))
    socket.write(`${commands.join(';')}\n`)
    const reply = (await text(socket)).trim()
    if (reply !== '') throw new Error(`HAProxy did not add the replicas: ${reply}`)
  }

  return async () => {
    const [results] = await Promise.all([
      sandbox.replay(run.arrivals, () => call(agent, port, timeout)),
      sandbox.replay([{ at: SCALE_AT }], scaleUp),
    ])
    const latencies = results.filter((result) => result !== undefined)
    return {
      failed: results.length - latencies.length,
      succeeded: latencies.length,
      meanSuccessLatency: Math.round(latencies.reduce((sum, latency) => sum + latency, 0) / latencies.length),
    }
  }
}

export const haproxy: Program = {
  name: 'HAProxy',
  install: aptInstall('haproxy'),
  version: () => commandVersion('haproxy', '-v'),
  cases: [
    {
      title: 'A scale-up in TCP mode',
      lab: 'system',
      set: { spec },
      acts: [{ at: SCALE_AT, set: { 'api.replicas': REPLICAS } }],
      duration: 30_000,
      load: { probe: 'requests', stop: { 'traffic.rate': 0 } },
      compare: { failed: 'system', succeeded: 'system', meanSuccessLatency: 'system' },
      control: {
        title: 'HTTP mode',
        edit: (yaml) => replaceRequired(yaml, 'balancePer: connection', 'balancePer: request'),
      },
      start,
    },
  ],
}
