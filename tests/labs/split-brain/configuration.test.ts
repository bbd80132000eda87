import { expect, test } from 'vitest'
import { defaults, paramsImpliedBy, withImpliedChanges } from '../../../src/contract/param.ts'
import { splitBrain } from '../../../src/labs/split-brain/lab.ts'
import type { ClusterParams } from '../../../src/labs/split-brain/params.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(splitBrain)

const { read } = lab.importers![0]!
const exported = (key: string, set: Partial<ClusterParams>): string =>
  lab.exporters.find((one) => one.key === key)!.text({ ...defaults(lab.params), ...set })
const containingNotice = (words: string) => expect.arrayContaining([expect.stringContaining(words)])

test.each([
  ['etcd', { electionTimeout: 2500, heartbeat: 250, preVote: false }],
  ['consul', { nodes: 3, electionTimeout: 2000, periodicChecks: true }],
  ['sentinel', { electionTimeout: 5000, votesNeeded: 4, copiesNeeded: 2 }],
])('the %s export round-trips through the importer', async (key, set) => {
  expect(await read(exported(key, set))).toMatchObject({ set })
})

test('every export says which condition is not met', () => {
  for (const { key } of lab.exporters) {
    expect(exported(key, {})).not.toContain('NOT met')
    expect(exported(key, { copiesNeeded: 2 })).toContain('write quorum > nodes): NOT met')
    expect(exported(key, { votesNeeded: 2, copiesNeeded: 4 })).toContain('nodes / 2): NOT met')
  }
})

const members = 'a=http://a:2380,a=http://a:7001,b=http://b:2380,c=http://c:2380'

test.each([
  `etcd --pre-vote --election-timeout 3000 \\\n --initial-cluster=${members}`,
  `# election-timeout: 9\nelection-timeout: 3000\ninitial-cluster: '${members}'`,
  `ETCD_ELECTION_TIMEOUT="3000"\nETCD_INITIAL_CLUSTER="${members}"`,
  `env:\n- name: ETCD_ELECTION_TIMEOUT\n  value: "3000"\n- name: ETCD_INITIAL_CLUSTER\n  value: ${members}`,
  `etcd-arg:\n  - election-timeout=3000\n  - initial-cluster=${members}`,
  `etcd_election_timeout: "3000"\netcd_initial_cluster: ${members}`,
  JSON.stringify(['etcd', '--election-timeout', '3000', `--initial-cluster=${members}`]),
  JSON.stringify({ 'election-timeout': 3000, 'initial-cluster': members }),
])('etcd is read from %s', async (text) => {
  const set = { nodes: 3, votesNeeded: 2, copiesNeeded: 2, electionTimeout: 3000, preVote: true }
  expect(await read(text)).toMatchObject({ set, notices: [] })
})

test('a Sentinel quorum below the majority is imported with a notice', async () => {
  expect(await read('sentinel monitor main 10.0.0.1 6379 2')).toMatchObject({
    set: { votesNeeded: 3, copiesNeeded: 1, electionTimeout: 30_000 },
    notices: containingNotice('only decides when the master counts as down'),
  })
})

test('a non-numeric value is reported and ignored', async () => {
  const answer = await read('election-timeout: soon')
  expect(answer).toMatchObject({ notices: containingNotice('electionTimeout is not an integer') })
  expect(answer).not.toHaveProperty('set.electionTimeout')
})

test('an unreachable Sentinel quorum is rejected, regardless of directive case', async () => {
  expect(await read('SENTINEL MONITOR main 10.0.0.1 6379 3\nSentinel Known-Sentinel main b 26379 id')).toMatchObject({
    failed: expect.stringContaining('2 Sentinels can never reach a quorum of 3'),
  })
})

test('resizing the cluster adjusts only majority quorums', () => {
  const resized = (nodes: number, set = {}) =>
    withImpliedChanges(lab.params, 'nodes', nodes, { ...defaults(lab.params), ...set })
  expect(resized(7)).toEqual({ nodes: 7, votesNeeded: 4, copiesNeeded: 4 })
  expect(resized(3, { copiesNeeded: 1 })).toEqual({ nodes: 3, votesNeeded: 2 })
})

test.each([
  ['etcd', 3, 2, 2],
  ['etcd', 7, 4, 4],
  ['sentinel', 6, 4, 1],
  ['sentinelReplica', 7, 4, 2],
  ['elasticsearch', 7, 1, 1],
])(
  'profile %s with %i nodes has election quorum %i and write quorum %i',
  (profile, nodes, votesNeeded, copiesNeeded) => {
    expect(paramsImpliedBy(lab.params.profile, profile, { nodes })).toMatchObject({ votesNeeded, copiesNeeded })
  },
)
