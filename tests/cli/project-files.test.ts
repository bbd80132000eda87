import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, sep } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { runSimCommand } from '../../src/cli/sim-command.ts'

const folder = mkdtempSync(join(tmpdir(), 'setpoint-project-'))
afterAll(() => rmSync(folder, { recursive: true }))

type Files = Readonly<Record<string, string>>

function toImports(files: Files): readonly string[] {
  return Object.entries(files).flatMap(([name, text]) => {
    const path = join(folder, name.replace(/#.*/, ''))
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
    return ['--import', join(folder, name)]
  })
}

async function read(lab: string, files: Files) {
  const { status, stderr, stdout } = await runSimCommand(['--lab', lab, ...toImports(files), '--until', '1s', '--save'])
  return {
    status,
    messages: stderr.replaceAll(folder + sep, ''),
    params: status === 0 ? JSON.parse(stdout).params : undefined,
  }
}

/** Expects the files, in either order, to give the settings of one complete file. */
async function expectLike(lab: string, files: Files, whole: string): Promise<void> {
  const { params, messages, status } = await read(lab, { whole })
  expect(status, messages).toBe(0)
  expect(await read(lab, files)).toMatchObject({ params })
  expect(await read(lab, Object.fromEntries(Object.entries(files).reverse()))).toMatchObject({ params })
}

describe('Spring Boot files', () => {
  const key = 'resilience4j.circuitbreaker.instances.payments'
  const base = (wait: string) => `${key}:
  slidingWindowSize: 20
  minimumNumberOfCalls: 10
  failureRateThreshold: 30
  waitDurationInOpenState: ${wait}\n`

  test.each([
    ['application-prod.yml', `${key}:\n  waitDurationInOpenState: 15s`],
    [
      'application-prod.yaml',
      `\uFEFF---\r\n${key.replace('breaker', 'Breaker')}:\r\n  wait-duration-in-open-state: 15s\r\n`,
    ],
    ['application-prod.properties', `${key}.wait-duration-in-open-state=15s`],
    ['application.properties', `${key}.waitDurationInOpenState=15s`],
  ])('%s overrides only the wait', (name, text) =>
    expectLike('circuit-breaker', { 'application.yml': base('5s'), [name]: text }, base('15s')),
  )

  test('a profile fills placeholders, and activates its documents in the base', () => {
    const text = `${base('5s')}---\nspring.config.activate.on-profile: prod\n${base(`\${app.wait:1s}`)}`
    return expectLike(
      'circuit-breaker',
      { 'application.yml': text, 'application-prod.yml': 'app.wait: 15s' },
      base('15s'),
    )
  })

  test('an empty profile is an error', async () => {
    expect((await read('circuit-breaker', { 'application.yml': base('5s'), 'application-prod.yml': '' })).status).toBe(
      2,
    )
  })

  test('the last file gives the default entry, and a name selects another', async () => {
    const orders = base('9s').replace('payments', 'orders')
    expect((await read('circuit-breaker', { 'a.yml': base('7s'), 'b.yml': orders })).params.openWait).toBe(9000)
    expect((await read('circuit-breaker', { 'a.yml#payments': base('7s'), 'b.yml': orders })).params.openWait).toBe(
      7000,
    )
  })

  test.each(['\tslidingWindowSize: 1', '  waitDurationInOpenState: 999d'])(
    '%j fails with its own file and line',
    async (line) => {
      const files = { 'application.yml': base('5s'), 'application-prod.yml': `${key}:\n${line}` }
      expect(await read('circuit-breaker', files)).toMatchObject({
        status: 2,
        messages: expect.stringContaining('Line 2 of application-prod.yml'),
      })
    },
  )
})

describe('NGINX files', () => {
  const zone = 'limit_req_zone $binary_remote_addr zone=site:10m rate=20r/s;'
  const root =
    'location / { auth_request /auth; limit_req zone=site burst=40 nodelay; proxy_pass http://app; proxy_read_timeout 30s; }'
  const site = `server { location = /auth { internal; proxy_pass http://auth; proxy_read_timeout 1s; }\n${root} }`

  test.each(['rate-limiting', 'api-gateway', 'cascading-timeouts'])('%s reads location / with its zone', (lab) =>
    expectLike(lab, { 'nginx.conf': zone, 'site.conf': site }, `${zone} server { ${root} }`),
  )

  test('one --import takes several files if the lab is named', async () => {
    const repeated = toImports({ 'nginx.conf': zone, 'site.conf': site })
    const listed = repeated.toSpliced(2, 1)
    const lab = ['--lab', 'rate-limiting', '--save']
    expect(await runSimCommand([...lab, ...listed])).toEqual(await runSimCommand([...lab, ...repeated]))
    expect(await runSimCommand(listed)).toMatchObject({ status: 2, stderr: expect.stringContaining('name the lab') })
  })

  test('an internal location is not the default', async () => {
    expect((await read('cascading-timeouts', { 'site.conf': site })).params.callTimeout).toBe(30_000)
  })

  test('the first location stays the default if clients can reach it', async () => {
    const open = site.replace('internal; ', '')
    expect((await read('cascading-timeouts', { 'site.conf': open })).params.callTimeout).toBe(1000)
  })

  test('a site inherits from the block that includes it', () => {
    const server = 'server { location / { proxy_pass http://app; } }'
    const main = 'stream { include streams/*; }\nhttp { proxy_read_timeout 7s; include sites-enabled/*; }'
    return expectLike(
      'cascading-timeouts',
      { 'nginx.conf': main, 'sites-enabled/shop': server },
      `proxy_read_timeout 7s; ${server}`,
    )
  })

  test('of two complete configurations, the later one applies', async () => {
    const later = { 'b.conf': zone.replace('20r', '50r') + site }
    expect((await read('rate-limiting', { 'a.conf': zone + site, ...later })).params).toEqual(
      (await read('rate-limiting', later)).params,
    )
  })
})

describe('manifests', () => {
  const rollout = `kind: Rollout
metadata: { name: shop }
spec: { replicas: 6, strategy: { canary: { analysis: { templates: [{ templateName: errors }] },
  steps: [{ setWeight: 20 }, { pause: { duration: 60s } }] } } }`
  const metrics = [
    {
      name: 'success-rate',
      interval: '17s',
      failureLimit: 4,
      successCondition: 'result[0] >= 0.93',
      provider: { prometheus: { query: 'ok / all' } },
    },
  ]
  const template = JSON.stringify(
    { kind: 'AnalysisTemplate', metadata: { name: 'errors' }, spec: { metrics } },
    null,
    '\t',
  )

  test('a Rollout finds its template', async () => {
    const files = { 'rollout.yaml': rollout, 'analysis.json': template }
    await expectLike('deployment-controller', files, `${rollout}\n---\n${template}`)
    expect(Object.values((await read('deployment-controller', files)).params)).toContain(17_000)
  })

  test('a damaged file is not skipped', async () => {
    const files = { 'analysis.yaml': 'kind: AnalysisTemplate\nspec: a: b', 'rollout.yaml': rollout }
    expect(await read('deployment-controller', files)).toMatchObject({
      status: 2,
      messages: expect.stringContaining('Line 2 of analysis.yaml'),
    })
  })
})

test('an Envoy route finds its cluster in another xDS file', async () => {
  const routes = `resources:
  - "@type": type.googleapis.com/envoy.config.route.v3.RouteConfiguration
    virtual_hosts:
      - { name: shop, domains: ["*"], routes: [{ match: { prefix: / }, route: { cluster: app, timeout: 7s } }] }`
  const clusters = `resources:
  - "@type": type.googleapis.com/envoy.config.cluster.v3.Cluster
    name: app
    lb_policy: LEAST_REQUEST
    outlier_detection: { base_ejection_time: 17s }`
  const files = { 'rds.yaml': routes, 'cds.yaml': clusters }
  await expectLike('api-gateway', files, routes + clusters.replace('resources:', ''))
  expect(Object.values((await read('api-gateway', files)).params)).toEqual(expect.arrayContaining([7000, 17_000]))
})

test('Terraform takes a variable from another file', () => {
  const main = (max: string) => `resource "aws_autoscaling_group" "web" {\n  min_size = 2\n  max_size = ${max}\n}
resource "aws_autoscaling_policy" "cpu" {
  policy_type = "TargetTrackingScaling"
  target_tracking_configuration {
    predefined_metric_specification {\n predefined_metric_type = "ASGAverageCPUUtilization"\n }
    target_value = 40
  }
}`
  return expectLike(
    'autoscaling',
    { 'main.tf': main('var.max'), 'variables.tf': 'variable "max" {\n  default = 17\n}' },
    main('17'),
  )
})

const shaper = (burst: string) => `tc qdisc add dev eth0 root tbf rate 20mbit burst ${burst} latency 50ms`

test.each([
  `IF=eth0 BURST=32kb\n${shaper('$BURST').replace('eth0', '$IF')}`,
  `export A=16 B=2\ncase $1 in\n  start) ${shaper('$((A * B))kb')};;\nesac`,
  `B=32kb\nssh router "true; ${shaper('$B')}"`,
  `tc -batch - <<END\n${shaper('32kb').slice(3)}\nEND`,
  `Here's mine:\n(venv) [me@host ~]$ ${shaper('32kb')}`,
])('the script %j is read as a shell does', (script) =>
  expectLike('traffic-shaper', { 'shape.sh': script }, shaper('32kb')),
)

test.each(['istio', 'envoy'])('a call’s load balancer returns from its %s export', async (format) => {
  const call = 'web.calls.orders'
  const { stdout } = await runSimCommand(
    `--lab system --set ${call}.balancer=least-request --export ${call}.retry.${format}`.split(' '),
  )
  const system = join(folder, 'system.yaml')
  writeFileSync(system, 'traffic: { to: web, rate: 1 }\nservices: { web: { calls: [orders] }, orders: {} }')
  const importCall = (text: string) =>
    runSimCommand(['--system', system, ...toImports({ [`mesh.yaml#${call}`]: text }), '--yaml'])
  expect((await importCall(stdout)).stdout).toContain('balancer: least-request')
  expect((await importCall(stdout.replaceAll('LEAST_REQUEST', 'MAGLEV'))).stderr).toContain('MAGLEV is not simulated')
})
