import { expect, test } from 'vitest'
import { listLabs } from '../../../../../src/app/features/site/catalog/lab-list.ts'
import { buildSearchEntries } from '../../../../../src/app/features/site/search/entries.ts'
import { createSearch } from '../../../../../src/app/features/site/search/search.ts'
import { builderTopics } from '../../../../../src/app/features/site/search/vocabulary/builder.ts'
import { cues } from '../../../../../src/app/features/site/search/vocabulary/cues.ts'
import { descriptions } from '../../../../../src/app/features/site/search/vocabulary/descriptions.ts'
import { gaps } from '../../../../../src/app/features/site/search/vocabulary/gaps.ts'
import { systems } from '../../../../../src/app/features/site/search/vocabulary/systems.ts'
import { splitList } from '../../../../../src/app/features/site/search/words.ts'
import { withoutTermMarks } from '../../../../../src/course/model/step-text.ts'
import { loadLabs } from '../../../../../src/labs/catalog.ts'
import { system } from '../../../../../src/system/lab.ts'
import { loadToolsById } from '../../../../labs/with-tools.ts'
import { labsWithLesson, loadLesson } from '../../../../lessons/load.ts'

const entries = buildSearchEntries(listLabs(await loadLabs()), await loadToolsById())
const search = createSearch(entries)

/** Names the first hit as a route, or as `lab/parameter` for a setting. */
function firstHit(query: string): string {
  const { entries: hits, nearest } = search(query)
  if (nearest) return 'not covered'
  return hits[0]?.setting
    ? `${hits[0].lab?.id}/${hits[0].setting}`
    : String(hits[0]?.target)
        .slice(2)
        .replace(/\/play$/, '')
}

test.each([
  ['slow fsync', 'split-brain'],
  ['Make heartbeat timeout more obvious and/or issue warnings', 'split-brain'],
  ['etcdHighFsyncDurations', 'split-brain'],
  ['sentinel does not fail over', 'split-brain'],
  ['Sentinel won’t failover', 'split-brain'],
  ['many clients fetch one cold page from the origin', 'thundering-herd'],
  ['our nightly task was executed twice on two hosts', 'why/job-twice'],
  ['the lag keeps increasing although the consumers look idle', 'why/queue-grows'],
  ['the standby took a minute to be promoted', 'split-brain'],
  ['it opens before the minimum number of calls', 'circuit-breaker'],
  ['HPA flapping keeps causing pod restarts', 'why/autoscaler'],
  ['is RedLock safe for us', 'distributed-lock'],
  ['our circuitbreaker never closes again', 'circuit-breaker'],
])('the sentence “%s” finds %s', (query, hit) => {
  expect(firstHit(query)).toBe(hit)
})

test.each([
  [
    '2025/03/01 10:04:29 [error] 31#31: *429 no live upstreams while connecting to upstream, client: 10.0.0.7',
    'api-gateway',
  ],
  [
    '[error] 7#7: *502 upstream timed out (110: Connection timed out) while reading response header',
    'cascading-timeouts',
  ],
  ['[error] 7#7: *9 limiting requests, excess: 5.502 by zone "api", client: 10.1.137.4', 'rate-limiting'],
  [
    '{"ts":"2025-03-01T10:04:29.504Z","caller":"raft.go:429","msg":"8e9e05c52164694d became candidate at term 7"}',
    'split-brain',
  ],
  ['[INFO] memberlist: Suspect web-3 has failed, no acks received', 'why/healthy-dead'],
  ['Liveness probe failed: Get "http://10.0.0.7:8080/healthz": context deadline exceeded', 'why/pods-restart'],
  ['leaderelection.go:330] failed to renew lease default/shop: context deadline exceeded', 'distributed-lock'],
  ["CircuitBreaker 'shop' is OPEN and does not permit further calls", 'circuit-breaker'],
  ['HikariPool-1 - Connection is not available, request timed out after 30000ms', 'why/slow-service'],
  ['502 during rolling update', 'deployment-controller'],
  ['499 client', 'cascading-timeouts'],
  ['requests still go to a terminating pod', 'deployment-controller'],
  ['KubePodCrashLooping', 'why/pods-restart'],
  ['[FIRING:1] KubeHpaMaxedOut (shop warning)', 'autoscaling'],
  ['etcdHighNumberOfLeaderChanges', 'split-brain'],
])('the log line or alert “%s” finds %s', (query, hit) => {
  expect(firstHit(query)).toBe(hit)
})

test.each([
  ['waitDurationInOpenState', 'circuit-breaker/openWait'],
  ['resilience4j.circuitbreaker.instances.shop.wait-duration-in-open-state=10s', 'circuit-breaker/openWait'],
  ['WAIT_DURATION_IN_OPEN_STATE', 'circuit-breaker/openWait'],
  ['SHOP_BREAKER_WAIT_DURATION_IN_OPEN_STATE=10s', 'circuit-breaker/openWait'],
  ['proxy_read_timeout 300s;', 'cascading-timeouts/callTimeout'],
  ['proxy_next_upstream_tries', 'api-gateway/tries'],
  ['grpc.max_connection_age_ms', 'api-gateway/maxConnectionAge'],
  ['nginx.ingress.kubernetes.io/proxy-read-timeout: "90"', 'cascading-timeouts/callTimeout'],
  ['livenessProbe.failureThreshold', 'health-checks/liveFall'],
  ['readinessProbe.periodSeconds', 'health-checks/readyPeriod'],
  ['behavior.scaleUp.stabilizationWindowSeconds', 'autoscaling/hpaUpWindow'],
  ['sentinel down-after-milliseconds shop 5000', 'split-brain/electionTimeout'],
  ['preStop', 'deployment-controller/preStop'],
  ['what should maxSurge be', 'deployment-controller/surge'],
])('the key in “%s” finds the setting %s', (query, hit) => {
  expect(firstHit(query)).toBe(hit)
})

test.each([['sticky sessions', 'session affinity', 'api-gateway']])(
  '“%s” is reported as not modelled, with the nearest lab',
  (query, topic, lab) => {
    expect(search(query)).toMatchObject({
      nearest: true,
      gap: { topic: expect.stringContaining(topic) },
      entries: [{ kind: 'Lab', target: `#/${lab}/play` }],
    })
  },
)

test.each([
  'x509: certificate signed by unknown authority',
  'Kubernetes pod stuck in ImagePullBackOff',
  'nginx 413 Request Entity Too Large',
  'redis WRONGTYPE Operation against a key holding the wrong kind of value',
  'Kubernetes ingress for Redis shows the wrong page',
  'the printer does not print',
  'pod topology spread constraints are ignored',
  'how to print a stack trace in Python',
  'docker manifest unknown',
  '2025-03-01 10:04:29.503 10.0.137.1',
])('“%s” is not covered', (query) => {
  expect(firstHit(query)).toBe('not covered')
})

test('the vocabulary refers only to existing labs and symptom pages', () => {
  const used = [
    ...[cues, descriptions, ...systems.flatMap(({ messages = {}, alerts = {} }) => [messages, alerts])].flatMap(
      Object.keys,
    ),
    ...gaps.flatMap(({ nearestLab }) => nearestLab ?? []),
  ]
  expect(used.filter((name) => !entries.some(({ topic }) => topic === name))).toEqual([])
})

test('every key in the vocabulary finds its setting, at most after the symptom page of the same name', () => {
  const missed = systems
    .flatMap(({ keys = {} }) => Object.entries(keys))
    .flatMap(([target, keys]) => splitList(keys).map((key) => ({ key, target })))
    .filter(({ key, target }) => {
      const first = search(key).entries.find(({ kind }) => kind !== 'Symptom')
      return `${first?.lab?.id}/${first?.setting}` !== target
    })
  expect(missed).toEqual([])
})

test('no log message or alert in the vocabulary is reported as not covered', () => {
  const phrases = systems.flatMap(({ messages, alerts }) =>
    [messages, alerts].flatMap((all) => Object.values(all ?? {})),
  )
  const queries = phrases.flatMap(splitList).map((phrase) => phrase.replace(/\|\S+/g, ''))
  expect(queries.filter((query) => search(query).nearest)).toEqual([])
})

test('no headline metric, and no term that a lesson defines, is reported as not covered', async () => {
  const lessons = await Promise.all(labsWithLesson.map((id) => loadLesson(id)))
  const texts = lessons.flatMap(({ steps }) => steps.map(({ text }) => withoutTermMarks(text)))
  // A rule's formula is bold too.
  const terms = texts
    .flatMap((text) => text.split('**').filter((_, index) => index % 2 === 1))
    .filter((term) => !/[×÷]/.test(term))
  const labels = (await loadLabs()).flatMap(({ metrics }) => metrics.map(({ label }) => label))
  expect([...terms, ...labels, 'starvation'].filter((query) => search(query).nearest)).toEqual([])
})

test('a deadlock in a database is reported as not modelled', () => {
  for (const query of ['ERROR: deadlock detected', 'Deadlock found when trying to get lock', 'mysql deadlock'])
    expect(search(query).gap?.topic, query).toContain('row locks')
})

test('uneven gRPC load leads to the API gateway', () => {
  expect(firstHit('gRPC load is uneven after adding pods')).toBe('api-gateway')
})

test.each([
  ['autoscaler removes pods when a dependency is slow', 'system/hpa-scale-down'],
  ['HPA scaled down during the outage', 'system/hpa-scale-down'],
  ['we have retries at every layer', 'system/retry-amplification'],
  ['a crawler took our site down', 'system/expensive-operation'],
  ['one slow endpoint blocks all other requests', 'system/expensive-operation'],
  ['[pool www] server reached pm.max_children setting (6), consider raising it', 'system/expensive-operation'],
  ['N+1 queries', 'system'],
  ['too many clients already', 'system/connection-exhaustion'],
  [
    'FATAL: remaining connection slots are reserved for non-replication superuser connections',
    'system/connection-exhaustion',
  ],
  ['redis went down and took the database with it', 'system/cache-server-failure'],
  [
    'redis.exceptions.ConnectionError: Error 111 connecting to redis:6379. Connection refused.',
    'system/cache-server-failure',
  ],
  ['io.lettuce.core.RedisConnectionException: Unable to connect to redis:6379', 'system/cache-server-failure'],
  ['keepAliveTimeout 502', 'system'],
  ['Error: timeout exceeded when trying to connect', 'system'],
])('“%s” finds the builder’s %s', (query, hit) => {
  expect(firstHit(query)).toBe(hit)
})

test('every incident of the builder is listed under its title', () => {
  const incidents = system.presets.filter(({ key }) => system.challenges.some((challenge) => challenge.key === key))
  const listed = builderTopics.flatMap(({ preset, title }) => (preset ? `${preset}: ${title}` : []))
  expect(listed.sort()).toEqual(incidents.map(({ key, title }) => `${key}: ${title}`).sort())
})

test.each([
  ['JVM warm-up slow start', 'Warm-up of new replicas'],
  ['pgbouncer', 'Connection pools'],
  ['No good option for black holed server nodes', 'Outlier detection and faults of single replicas'],
  ['a blackholed backend keeps getting traffic', 'Outlier detection and faults of single replicas'],
])('“%s” finds the builder’s “%s”', (query, title) => {
  expect(search(query)).toMatchObject({ nearest: false })
  expect(search(query).entries[0]).toMatchObject({ title, target: '#/system' })
})

test('a memory leak is reported as not modelled, with the builder as the nearest model', () => {
  expect(search('memory leak')).toMatchObject({ gap: { topic: 'memory leaks' }, entries: [{ target: '#/system' }] })
})
