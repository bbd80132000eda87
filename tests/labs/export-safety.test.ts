import { expect, test } from 'vitest'
import { defaults, type ParamValues } from '../../src/contract/param.ts'
import { renderExport } from '../../src/scenario/config/export.ts'
import { loadLabsWithTools } from './with-tools.ts'

const labs = await loadLabsWithTools()
const labOf = (target: string) => labs.find(({ id }) => target.startsWith(`${id}/`))!

/** Renders an export, identified as "lab/format", with the lab's defaults and these overrides. */
function render(target: string, set: object, name?: string) {
  const lab = labOf(target)
  const exporter = lab.exporters.find(({ key }) => target.endsWith(`/${key}`))!
  return renderExport(lab, exporter, { ...defaults(lab.params), ...set } as ParamValues, { name })
}

test.each<[string, object, object, string]>([
  ['deployment-controller/argo', {}, { judge: 'cusum' }, 'plain threshold'],
  ['deployment-controller/flagger', { strategy: 'flagger' }, { judge: 'cusum' }, 'plain threshold'],
  ['deployment-controller/flagger', { strategy: 'flagger' }, { strategy: 'blueGreen' }, 'not a blue-green'],
  ['deployment-controller/deployment', { strategy: 'rolling' }, { pipeline: true }, 'does not analyse'],
  ['split-brain/etcd', {}, { copiesNeeded: 2 }, 'always uses majority'],
  ['split-brain/sentinel', { copiesNeeded: 1 }, { copiesNeeded: 3 }, 'does not wait for replicas'],
  ['split-brain/kafka', {}, { copiesNeeded: 2 }, 'every in-sync replica'],
  ['traffic-shaper/tc', {}, { scheduler: 'roundRobin' }, 'per-packet'],
  ['traffic-shaper/cake', { scheduler: 'fqCodel' }, { scheduler: 'htb' }, 'not configurable'],
  ['oscillation/go', { cure: 'none' }, { cure: 'remembers' }, 'mitigation'],
  ['hysteresis/prometheus', {}, { hold: 5000 }, 'not a cooldown'],
  ['hysteresis/envoy', { band: 0 }, { band: 0.05 }, 'dead band'],
  ['autoscaling/hpa', { policy: 'hpa' }, { policy: 'predictive' }, 'does not forecast'],
  ['autoscaling/keda', { policy: 'hpa' }, { evaluatePeriod: 5000 }, 'controller flags'],
  ['distributed-lock/redlock', { service: 'quorum', fencing: 'none' }, { fencing: 'stamped' }, 'no fencing token'],
  ['gossip/memberlist', {}, { suspicion: false }, 'cannot be disabled'],
  ['gossip/memberlist', {}, { watch: 'off' }, 'always uses SWIM'],
  ['health-checks/kubernetes', {}, { outliers: true }, 'no outlier detection'],
  ['push-or-pull/flux', { way: 'pull', pullEvery: 60_000 }, { pullEvery: 5000 }, 'once a minute'],
  ['without-consensus/postgres', { way: 'rights' }, { asksBelow: 2 }, 'does not refill'],
])('%s expresses %o, but reports a limitation for %o', (target, supported, unsupported, message) => {
  expect(render(target, supported).limitations).toEqual([])
  expect(render(target, { ...supported, ...unsupported }).limitations.join()).toContain(message)
})

test.each<[string, object, RegExp]>([
  ['deployment-controller/argo', { checkCount: 2 }, /count: 3 /],
  ['circuit-breaker/resilience4j', {}, /# The simulated call timeout.*p99 latency.\n {2}timelimiter:/],
  ['split-brain/sentinel', {}, /Raised from 1000 ms.*\n.* mymaster 5000/],
  ['oscillation/hpa', { rule: 'thresholds' }, /HPAConfigurableTolerance.*\n.*dropped without an error/],
  ['hysteresis/hpa', {}, /HPAConfigurableTolerance.*\n.*dropped without an error/],
  ['autoscaling/hpa', { policy: 'thresholds' }, /HPAConfigurableTolerance.*\n.*dropped without an error/],
  ['oscillation/hpa', {}, /scaleDown:\n +stabilizationWindowSeconds: 300 # Raised/],
  ['hysteresis/netty', { threshold: 0.1, band: 0.1 }, /WriteBufferWaterMark\(1, /],
  ['autoscaling/keda', { policy: 'predictive' }, /ignoreNullValues: "false"/],
  ['distributed-lock/leaderElection', { ttl: 3000 }, /Raised the 3000 ms.*leaseDuration: 15s/s],
  ['health-checks/spring', {}, /show-details: when-authorized/],
  ['push-or-pull/ansible', {}, /flock -n/],
  ['without-consensus/cassandra', { readAnswers: 2 }, /CONSISTENCY QUORUM; SELECT/],
  ['without-consensus/riak', {}, /"dw":1/],
])('%s with %o has the safeguard %s', (target, set, pattern) => {
  expect(render(target, set).text).toMatch(pattern)
})

test.each([
  ['deployment-controller/argo', 'release'],
  ['deployment-controller/flagger', 'release'],
  ['deployment-controller/deployment', 'release'],
  ['split-brain/sentinel', 'config'],
  ['autoscaling/hpa', 'hpa'],
  ['autoscaling/keda', 'hpa'],
  ['health-checks/kubernetes', 'probes'],
])('%s round-trips a resource name', async (target, importer) => {
  const { read } = labOf(target).importers!.find(({ key }) => key === importer)!
  expect(await read(render(target, {}, 'checkout').text)).toMatchObject({ names: ['checkout'] })
})
