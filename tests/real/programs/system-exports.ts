import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { type Case, countOf, type Program, type Run, replaceRequired } from '../case.ts'
import { get, replayRequests, startBackend } from '../http.ts'
import { packageVersion } from '../installed.ts'
import { LOOPBACK } from '../loopback.ts'
import { freePort, type Sandbox } from '../sandbox.ts'
import { nginx, startNginx } from './nginx.ts'
import { compileBreaker } from './opossum.ts'

const load = { lab: 'system', duration: 10_000, load: { probe: 'requests', stop: { 'traffic.rate': 0 } } } as const

const OUTAGE = { from: 3000, to: 5000 }

const retries: Case = {
  ...load,
  title: 'NGINX: 3 attempts over 2 replicas, 2 s outage',
  exporter: 'traffic.retry.nginx',
  set: {
    spec: `
traffic: { to: api, rate: 8, timeout: 8s, retry: { attempts: 3 }, balancer: two-choices }
services:
  api: { replicas: 2, serviceTime: 0ms }
faults: [{ at: ${OUTAGE.from}ms, for: ${OUTAGE.to - OUTAGE.from}ms, service: api, errors: 100% }]`,
  },
  compare: { 'api.requests': 'replay', succeeded: 'replay' },
  control: { title: 'one line per replica', edit: (text) => replaceRequired(text, /( +server 10.*\n){2}/, '') },
  async start(run, sandbox) {
    let calls = 0
    const backends = [1, 2].map(() =>
      startBackend(sandbox, (at) => {
        calls += 1
        return { status: at >= OUTAGE.from && at < OUTAGE.to ? 500 : 200, after: 0 }
      }),
    )
    const port = await startNginx(sandbox, run.text, await Promise.all(backends))
    return async () => ({ succeeded: countOf(await replayRequests(run, sandbox, port), 200), 'api.requests': calls })
  },
}

/** Starts a listener that never accepts, and fills its backlog, so that Linux drops further connection attempts. */
async function startUnreachable(sandbox: Sandbox): Promise<number> {
  const port = await freePort()
  const script = `require('node:net').createServer().listen({ host: '${LOOPBACK}', port: ${port}, backlog: 1 }, () => {
    require('node:fs').writeSync(1, 'listening')
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
  })`
  await sandbox.serve(process.execPath, [sandbox.write('listener.cjs', script)], /listening/)
  for (let filled = 0; filled < 2; filled += 1) {
    const socket = connect(port, LOOPBACK)
    sandbox.defer(() => socket.destroy())
    await once(socket, 'connect')
  }
  return port
}

const CLIENT_TIMEOUT = 5000

const cutLink: Case = {
  ...load,
  title: 'NGINX: 3 attempts of 500 ms, dropped connection attempts',
  exporter: 'web.calls.api.retry.nginx',
  set: {
    spec: `
traffic: { to: web, rate: 4, timeout: ${CLIENT_TIMEOUT}ms }
services:
  web: { serviceTime: 0ms, calls: { api: { timeout: 500ms, retry: { attempts: 3 }, optional: true } } }
  api: {}
faults: [{ at: 0s, service: web, cut: api }]`,
  },
  compare: { succeeded: 'exact' },
  control: {
    title: 'no `proxy_connect_timeout`',
    edit: (text) => replaceRequired(text, /proxy_connect_timeout \w+;/, ''),
  },
  async start(run, sandbox) {
    const port = await startNginx(sandbox, run.text, [await startUnreachable(sandbox)])
    // The call is optional, so a request succeeds if NGINX gives up before the client does.
    return async () => {
      const statuses = await sandbox.replay(run.arrivals, ({ at }) =>
        Promise.race([get(port, at), delay(CLIENT_TIMEOUT)]),
      )
      return { succeeded: countOf(statuses, 504) }
    }
  },
}

/** Starts the exported rate limit. Its access log counts the requests. */
async function startLimited(run: Run, sandbox: Sandbox): Promise<{ port: number; countRequests: () => number }> {
  const server = 'server { server_name localhost; location / { access_log requests.log; empty_gif; } }'
  return {
    port: await startNginx(sandbox, `${run.exportOf('api.rateLimit.nginx')}\n${server}`),
    countRequests: () => readFileSync(join(sandbox.directory, 'requests.log'), 'utf8').split('\n').length - 1,
  }
}

const limited = (policy: string, response: string) => ({
  ...load,
  set: {
    spec: `
traffic: { to: web, rate: 10 }
services:
  web: { serviceTime: 0ms, calls: { api: { timeout: 8s, ${policy}, rateLimitResponse: ${response} } } }
  api: { serviceTime: 0ms, rateLimit: { rate: 3, burst: 3 } }`,
  },
  compare: { 'api.requests': 'replay', succeeded: 'replay' } as const,
})

const retriedLimit = (response: string): Case => ({
  ...limited('retry: { attempts: 3 }', response),
  title: `NGINX: retries and a rate limit, 429 as \`${response}\``,
  exporter: 'web.calls.api.retry.nginx',
  async start(run, sandbox) {
    const api = await startLimited(run, sandbox)
    const port = await startNginx(sandbox, run.text, [api.port])
    return async () => ({
      succeeded: countOf(await replayRequests(run, sandbox, port), 200),
      'api.requests': api.countRequests(),
    })
  },
})

const guardedLimit = (response: string): Case => ({
  ...limited('breaker: { profile: opossum, minimumCalls: 20 }', response),
  title: `opossum: a rate limit, 429 as \`${response}\``,
  exporter: 'web.calls.api.breaker.opossum',
  async start(run, sandbox) {
    let succeeded = 0
    const api = await startLimited(run, sandbox)
    const create = await compileBreaker(run.text)
    return async () => {
      const breaker = create(async (at) => {
        const statusCode = await get(api.port, at)
        if (statusCode !== 200) throw Object.assign(new Error('The call failed.'), { statusCode })
        succeeded += 1
      })
      sandbox.defer(() => breaker.shutdown())
      await sandbox.replay(run.arrivals, ({ at }) => Promise.allSettled([breaker.fire(at)]))
      return { succeeded, 'api.requests': api.countRequests() }
    }
  },
})

/** Runs the system builder's exports, unlike the system cases, which configure the programs from the specification. */
export const systemExports: Program = {
  name: 'System exports',
  install: nginx.install,
  version() {
    const version = nginx.version()
    return version && `in NGINX ${version} and opossum ${packageVersion('opossum')}`
  },
  cases: [
    retries,
    cutLink,
    {
      ...retriedLimit('failure'),
      control: { title: 'no `http_429`', edit: (text) => replaceRequired(text, ' http_429', '') },
    },
    retriedLimit('client-error'),
    {
      ...guardedLimit('failure'),
      control: { title: '429 is filtered', edit: (text) => replaceRequired(text, ' && error.statusCode !== 429', '') },
    },
    guardedLimit('client-error'),
  ],
}
