import { expect, test } from 'vitest'
import { distributedLock as coreDistributedLock } from '../../../src/labs/distributed-lock/lab.ts'
import { importText as importInto } from '../../../src/scenario/config/import.ts'
import { withTools } from '../../labs/with-tools.ts'
import { importText } from './import.ts'

const distributedLock = await withTools(coreDistributedLock)

const notice = (words: string) => expect.arrayContaining([expect.stringContaining(words)])

const sentinel = `sentinel monitor cache 192.0.2.1 6379 2
sentinel monitor jobs 192.0.2.2 6379 4
sentinel down-after-milliseconds jobs 8000`
const compose = `services:
  first: { command: etcd --election-timeout 2000 }
  second: { environment: { ETCD_ELECTION_TIMEOUT: 4000 } }`
const devices = `tc qdisc add dev wan root cake bandwidth 20mbit
tc qdisc add dev lan root cake bandwidth 80mbit
tc filter add dev wan egress matchall action police rate 5mbit burst 10k drop`
const streams = `const a = new Writable({ objectMode: true, highWaterMark: 10 })
const b = Readable.from(rows, { highWaterMark: 30 })`
const profiles = `a := memberlist.DefaultLANConfig()
a.GossipNodes = 2
b := memberlist.DefaultWANConfig()
b.SuspicionMult = 9`

test.each([
  ['cluster#jobs', sentinel, { votesNeeded: 4, electionTimeout: 8000 }],
  ['cluster#cache', sentinel, { votesNeeded: 3, electionTimeout: 30_000 }],
  ['cluster#second', compose, { electionTimeout: 4000 }],
  ['lock#second', compose, { electionTimeout: 4000 }],
  ['lock#mail', 'SET report a NX EX 60\nSET mail a NX PX 900', { ttl: 900 }],
  ['shaper#lan', devices, { lineRate: 80, uploadsLimit: 'none' }],
  ['shaper#wan', devices, { lineRate: 20, uploadsLimit: 'police' }],
  ['queue#b', streams, { high: 0.3 }],
  ['gossip#b', profiles, { probeInterval: 5000, suspicionMultiplier: 9, gossipFanout: 4 }],
] as const)('%s selects its own settings', async (target, text, set) => {
  expect(await importText(target, text)).toMatchObject({ set })
})

test.each([
  ['cluster', 'etcd --election-timeout $WAIT', 'electionTimeout'],
  ['cluster', 'env: [{ name: ETCD_ELECTION_TIMEOUT, valueFrom: { configMapKeyRef: { key: a } } }]', 'electionTimeout'],
  ['cluster', 'sentinel monitor a b 6379 2\nsentinel down-after-milliseconds a $WAIT', 'electionTimeout'],
  ['cluster', 'sentinel monitor a b 6379 $QUORUM', 'votesNeeded'],
  ['lock', 'leaderElection: { leaseDuration: $WAIT }', 'leaseDuration'],
  ['lock', 'concurrency.NewSession(client, options...)', 'ttl'],
  ['lock', 'new Redlock([a], { retryDelay: delay() })', 'backoffBase'],
  ['gossip', 'c.ProbeInterval = opts.Interval', 'probeInterval'],
  ['gossip', 'gossip_lan { probe_interval = 5 }', 'probeInterval'],
  ['gossip', 'phi_convict_threshold: high', 'phiThreshold'],
  ['queue', 'tc qdisc add dev a root codel target $TARGET', 'target'],
  ['shaper', 'tc qdisc add dev a root tbf rate 1mbit burst $BURST limit 90k', 'shaperBurst'],
] as const)('an unreadable value in the %s import of %j does not become a default', async (importer, text, key) => {
  const result = await importText(importer, text)
  expect(result).toMatchObject({ notices: expect.arrayContaining([expect.stringMatching(/ignored/i)]) })
  expect(result).not.toHaveProperty(['set', key])
})

test('a Sentinel directive for an unmonitored master is reported and not applied', async () => {
  expect(
    await importText('cluster', 'sentinel monitor a b 6379 3\nsentinel down-after-milliseconds z 5'),
  ).toMatchObject({
    set: { electionTimeout: 30_000 },
    notices: notice('downAfterMilliseconds z'),
  })
})

test('tc’s units for bare rates and times are stated', async () => {
  const result = await importText('shaper', 'tc qdisc add dev a root tbf rate 900000 burst 9000 latency 50000')
  expect(result).toMatchObject({ notices: notice('“rate 900000” has no unit, so tc reads it as bits per second') })
  expect(result).toMatchObject({ notices: notice('microseconds') })
})

test.each([
  'kind: Config\nleaderElection:\n  leaderElect: false',
  'args:\n  - --v=2\n  - --leader-elect=false',
  'const redlock = new Redlock([a])\n\nawait redlock.using([key], 400, work)',
  'leaderElection:\n  leaderElect: true\n  leaseDuration: 9000h',
])('the error for the lock in %j gives its line', async (text) => {
  expect(await importInto(distributedLock.importers as never, text)).toMatchObject({
    failed: expect.stringMatching(/^Line 3: /),
  })
})
