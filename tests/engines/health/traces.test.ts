import { describe, expect, test } from 'vitest'
import { buildHealthBody } from '../../../src/engines/health/body.ts'
import { type CheckConfig, checkDefaults, createCheck } from '../../../src/engines/health/check.ts'
import * as runs from '../../../src/engines/health/check-run.ts'
import { createContainer, getProbeGate, type ProbeKind, probeKinds } from '../../../src/engines/health/container.ts'
import { endpointPath, evaluateEndpoint } from '../../../src/engines/health/endpoint.ts'
import * as kubelet from '../../../src/engines/health/kubelet.ts'
import * as outliers from '../../../src/engines/health/outlier.ts'
import * as peers from '../../../src/engines/health/peer-failures.ts'
import { createRotation, updateRotation } from '../../../src/engines/health/rotation.ts'
import { formatVirtualDate } from '../../../src/engines/health/virtual-date.ts'
import { expectTrace } from '../steps.ts'
import { probesOf } from './kubelet-harness.ts'

test('a check reports each run with its duration, and its progress towards a verdict', () => {
  const config = { ...checkDefaults, timeout: 100, rise: 2, fall: 3 }
  const check = createCheck(7, config, 0)
  const tick = (now: number) => runs.tickCheck(check, config, now)
  const complete = (run: number, passed: boolean, now: number) => runs.completeRun(check, config, run, passed, now)
  const timeOut = (run: number, now: number) => runs.timeOutRun(check, config, run, now)
  expectTrace(check.trail, [
    [() => tick(1000), 1, 'begins 7 1 100'],
    [() => complete(1, true, 1020), true, 'answers 7 1 20 100, measured 7 1 20 100, passes 7 20 1 2'],
    [
      () => [complete(1, true, 1030), timeOut(1, 1100), runs.abortRun(check, config, 1, 1100)],
      [false, false, false],
      '',
    ],
    [() => tick(2000), 2, 'repeats 7 2 100'],
    [
      () => [complete(1, true, 2010), timeOut(1, 2100), runs.abortRun(check, config, 1, 2100)],
      [false, false, false],
      '',
    ],
    [() => [tick(2020), runs.startDeferredRun(check, config, 2020)], [0, 0], ''],
    [() => complete(2, false, 2030), true, 'answers 7 2 30 100, measured 7 2 30 100, fails 7 30 1 3'],
    [() => [tick(3000), complete(3, true, 3120)], [3, true], 'answers 7 3 120 100, exceeds 7 120 100 2'],
    [() => [tick(4000), timeOut(4, 4099)], [4, false], ''],
    [() => [timeOut(4, 4110), check.duration, check.since], [true, 110, 4110], 'timesOut 7 100 3 3'],
    [() => complete(3, true, 4200), false, 'ignores 7 3 4'],
    [() => [tick(5000), runs.abortRun(check, config, 5, 5010)], [5, true], 'breaksOff 7 5'],
    [() => [tick(6000), runs.resetCheck(check, config, 6010)], [6, undefined], 'forgets 7 6'],
    [() => runs.resetCheck(check, config, 6020), undefined, ''],
  ])
  expect(check).toMatchObject({ runs: 6, passed: 1, failed: 1, timedOut: 2, aborted: 2, late: 3, skipped: 1 })
  expect(check).toMatchObject({ changes: 2, generation: 2, due: 16_000, last: 'none', deferred: false })
})

describe('the kubelet', () => {
  function createDriver(probes: Parameters<typeof probesOf>[0]) {
    const config = probesOf(probes)
    const container = createContainer(2, config, 0)
    const tick = (kind: ProbeKind, now: number) => kubelet.tickProbe(container, config, kind, now)
    return {
      config,
      container,
      tick,
      start: (now: number) => kubelet.startContainer(container, config, now),
      exit: (now: number) => kubelet.exitContainer(container, config, now),
      gates: (now: number) => probeKinds.map((kind) => getProbeGate(container, config, kind, now)).join(' '),
      /** Sends a probe, and completes it at once. */
      probe: (kind: ProbeKind, result: kubelet.ProbeResult, now: number) =>
        kubelet.completeProbe(container, config, kind, tick(kind, now), result, now),
    }
  }

  test('opens each probe’s gate in turn, and reports the thresholds that were reached', () => {
    const readiness = { successThreshold: 2, failureThreshold: 1 }
    const { container, start, exit, gates, probe } = createDriver({
      startup: { initialDelay: 50 },
      liveness: { failureThreshold: 1 },
      readiness,
    })
    expectTrace(container.trail, [
      [() => [exit(0), gates(0)], [undefined, 'notRunning notRunning notRunning'], ''],
      [() => [start(100), gates(149)], [true, 'initialDelay startingUp startingUp'], 'starts 2 0 100'],
      [() => [start(150), gates(150)], [false, 'open startingUp startingUp'], ''],
      [() => [probe('startup', 'success', 400), gates(400)], [0, 'startedUp open open'], 'startsUp 2 300 1 1'],
      [() => probe('readiness', 'success', 500), 0, ''],
      [() => probe('readiness', 'success', 600), 0, 'readies 2 2 2'],
      [() => probe('liveness', 'success', 650), 0, ''],
      [() => probe('readiness', 'failure', 700), 0, 'unreadies 2 1 1'],
      [() => [probe('liveness', 'failure', 800), gates(800)], [0, 'startedUp onHold open'], 'livenessKills 2 1 1'],
      [() => exit(900), undefined, 'stops 2 800'],
      [() => start(950), true, 'starts 2 1 50'],
      [() => exit(1000), undefined, 'crashes 2 50 10000'],
      [() => start(10_999), false, ''],
      [() => start(11_500), true, 'starts 2 2 10500 10000'],
    ])
    expect(probeKinds.map((kind) => container.workers[kind].check.id)).toEqual([6, 7, 8])
  })

  test('ignores a probe that the container does not have, and is unready after an exit', () => {
    const { config, container, start, exit, gates, probe } = createDriver({})
    expect(container).toMatchObject({ ready: false, started: false })
    expectTrace(container.trail, [
      [() => [start(0), gates(0)], [true, 'noProbe noProbe noProbe'], 'starts 2, startsUp 2, readies 2'],
      [
        () => [probe('liveness', 'failure', 10), kubelet.timeOutProbe(container, config, 'liveness', 0, 9999)],
        [0, 0],
        '',
      ],
      [() => kubelet.probeReadinessNow(container, config, 20), 0, ''],
      [() => exit(30), undefined, 'crashes 2 30'],
    ])
    expect(container).toMatchObject({ ready: false, started: false })
  })

  test('probes a started, unready container at once when it syncs the pod', () => {
    const { config, container, start, probe } = createDriver({ startup: {}, readiness: {} })
    const sync = (now: number) => kubelet.probeReadinessNow(container, config, now)
    start(0)
    expect(sync(10)).toBe(0)
    probe('startup', 'success', 20)
    expect([sync(30), sync(40)]).toEqual([1, 0])
    expect([kubelet.completeProbe(container, config, 'readiness', 1, 'success', 50), sync(60)]).toEqual([0, 0])
  })

  test.each([
    ['a started container', {}, ['success'], true],
    ['a container that is starting', {}, [], false],
    ['a container that is stopping', { liveness: { failureThreshold: 1 } }, ['success'], false],
  ] as const)('that loses the readiness probe of %s', (_, probes, startupResults, isReady) => {
    const { config, container, start, probe } = createDriver({ startup: {}, readiness: {}, ...probes })
    start(0)
    for (const result of startupResults) probe('startup', result, 10)
    probe('liveness', 'failure', 20)
    kubelet.reconfigureReadiness(container, probesOf({}))
    expect(container.ready).toBe(isReady)
    kubelet.reconfigureReadiness(container, config)
    expect(container.workers.readiness.check.verdict).toBe(isReady ? 'pass' : 'fail')
  })
})

describe('NGINX with max_fails=2 and fail_timeout=10s', () => {
  const config = { maxFails: 2, failTimeout: 10_000 }

  /** Each request is its time in milliseconds, which is negative if it fails. */
  function send(requests: readonly number[]) {
    const peer = peers.createPeerFailures()
    for (const request of requests) {
      peers.recordPeerRequest(peer, config, Math.abs(request))
      peers.recordPeerResult(peer, request < 0, Math.abs(request))
    }
    return peer
  }

  test.each([
    ['tolerates one failure', [-1500], 1500, false],
    ['skips a server through the tenth second after two', [-1500, -2500], 12_999, true],
    ['tries it again after that', [-1500, -2500], 13_000, false],
    ['keeps a failure despite a success within the timeout', [-1500, 11_999, -12_000], 12_000, true],
    ['forgets it after a later success', [-1500, 12_000, -12_000], 12_000, false],
    ['skips it again after a failed trial', [-1500, -2500, -13_000], 23_999, true],
  ])('%s', (_, requests, now, isUnavailable) => {
    expect(peers.isPeerUnavailable(send(requests), config, now)).toBe(isUnavailable)
  })

  test('announces the first second at which it tries again', () => {
    expect(peers.peerAvailableAt(send([-1500, -2500]), config)).toBe(13_000)
  })
})

test('outlier detection counts ejections, returns and those that the maximum prevented', () => {
  const config = { ...outliers.outlierDefaults, errorsInRow: 1, maxEjectionRatio: 0.5 }
  const detector = outliers.createOutlierDetector(2)
  const fail = (host: number, now: number) => outliers.recordHostResponse(detector, config, host, false, now)
  expect([fail(0, 1000), fail(0, 1000), fail(1, 1000)]).toEqual([true, false, false])
  expect([30_999, 31_000].map((now) => outliers.sweepEjections(detector, config, now))).toEqual([0, 1])
  outliers.resetHost(detector, 1, 31_000)
  expect(detector).toMatchObject({ ejections: 1, overflows: 1, returns: 1, active: 0 })
  expect(outliers.recordHostResponse(detector, { ...config, errorsInRow: 0 }, 0, false, 0)).toBe(false)
})

test.each([true, false])('a new rotation whose hosts are passing: %s', (isPassing) => {
  const rotation = createRotation(2, isPassing)
  const created = structuredClone(rotation)
  expect([updateRotation(rotation, 0), rotation]).toEqual([false, created])
  expect([...rotation.pool.slice(0, rotation.size)]).toEqual(isPassing ? [0, 1] : [])
})

test.each<
  [string, Partial<CheckConfig>, 'fails' | 'degrades' | 'passes', string, string | undefined, string | undefined]
>([
  ['', {}, 'fails', 'fail', 'has not run yet', 'not passing: db'],
  ['', {}, 'degrades', 'warn', 'has not run yet', 'not passing: db'],
  ['', {}, 'passes', 'pass', 'has not run yet', undefined],
  ['', { initial: 'pass' }, 'fails', 'pass', undefined, undefined],
  ['F', {}, 'passes', 'fail', 'returned an error', 'not passing: db'],
  ['FP', { rise: 2 }, 'fails', 'fail', 'passed 1 of 2 in a row', 'not passing: db'],
])(
  'a body after the results “%s” with %j, where an unknown check %s',
  (results, changes, unknown, status, problem, output) => {
    const config = { ...checkDefaults, ...changes }
    const check = createCheck(0, config, 0)
    for (const result of results) runs.completeRun(check, config, runs.tickCheck(check, config, 0), result === 'P', 0)
    const part = { name: 'db', critical: true, remote: true, componentType: 'datastore', check, config } as const
    const service = { name: 'orders', checks: [part], started: true, draining: false }
    const rules = { live: 'own', ready: 'all', unknown } as const
    const body = buildHealthBody(evaluateEndpoint('detailed', service, rules, 0), service, rules, 0)
    const [detail] = body.checks?.['db:responseTime'] ?? []
    expect([detail?.status, detail?.output, body.output]).toEqual([status, problem, output])
    expect(Object.values({ ...body, ...detail })).not.toContain(undefined)
  },
)

test('each endpoint but the basic one has its name in its path', () => {
  for (const [name, path] of Object.entries(endpointPath))
    expect(path).toBe(name === 'basic' ? '/health' : `/health/${name}`)
})

test.each(['2028-02-29', '2028-03-01', '2100-02-28', '2100-03-01', '2399-12-31', '2400-02-29', '2400-03-01'])(
  'virtual time follows the Gregorian calendar on %s',
  (day) => {
    const date = `${day}T23:59:58.007Z`
    expect(formatVirtualDate(Date.parse(date) - Date.parse('2026-01-01T00:00:00Z'))).toBe(date)
  },
)
