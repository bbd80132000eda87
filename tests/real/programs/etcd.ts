import type { Millis } from '../../../src/base/units.ts'
import { type Case, countOf, type Program } from '../case.ts'
import { send } from '../http.ts'
import { aptInstall, commandVersion } from '../installed.ts'
import { callEtcd, leaderFirst, PeerNetwork, startCluster } from './etcd-cluster.ts'

const keyOf = (index: number): string => btoa(`key${index}`)
const ALL_KEYS = { key: btoa('\0'), range_end: btoa('\0') }

async function write(port: number, key: string, timeout: Millis): Promise<'committed' | 'rejected' | 'timedOut'> {
  const signal = AbortSignal.timeout(timeout)
  try {
    const { status } = await send(port, { method: 'POST', path: '/v3/kv/put', signal }, JSON.stringify({ key }))
    return status === 200 ? 'committed' : 'rejected'
  } catch (error) {
    if (signal.aborted) return 'timedOut'
    throw error
  }
}

const partition = {
  lab: 'split-brain',
  exporter: 'etcd',
  set: {
    nodes: 3,
    votesNeeded: 2,
    copiesNeeded: 2,
    writeRate: 5,
    readRate: 0,
    electionTimeout: 1500,
    heartbeat: 150,
    latency: 5,
    // Long enough for a waiting write to outlast a split vote, which etcd draws independently of the seed.
    patience: 6000,
  },
  acts: [
    { at: 3000, do: 'part' },
    { at: 16_000, do: 'heal' },
  ],
  duration: 20_000,
  load: { part: 'request.asks', stop: { writeRate: 0 } },
  async start(run, sandbox) {
    const network = new PeerNetwork()
    const started = await startCluster(run.text, Number(run.setting('nodes')), network, sandbox)
    return async () => {
      const members = await leaderFirst(started)
      const [outcomes] = await Promise.all([
        sandbox.replay(run.arrivals, ({ values: [node] }, index) =>
          write(members[node!]!.client, keyOf(index), Number(run.setting('patience'))),
        ),
        sandbox.replay(run.acts, (act) => network.isolate(act.do === 'part' ? members[0] : undefined)),
      ])
      const { kvs = [] } = await callEtcd<{ kvs?: { key: string }[] }>(members[0]!, 'kv/range', ALL_KEYS)
      const stored = new Set(kvs.map(({ key }) => key))
      return {
        decided: countOf(outcomes, 'committed'),
        refused: countOf(outcomes, 'rejected'),
        unanswered: countOf(outcomes, 'timedOut'),
        lost: outcomes.filter((outcome, index) => outcome === 'committed' && !stored.has(keyOf(index))).length,
      }
    }
  },
} satisfies Partial<Case>

export const etcd: Program = {
  name: 'etcd',
  install: aptInstall('etcd-server'),
  version: () => commandVersion('etcd', '--version'),
  cases: [
    {
      ...partition,
      title: 'Leader of 3 isolated for 13 s, `minority=wait`',
      set: { ...partition.set, minority: 'wait' },
      compare: { decided: 'spread', unanswered: 'spread', refused: 'replay', lost: 'exact' },
    },
    {
      ...partition,
      title: 'Same partition, `minority=refuse`',
      compare: { refused: 'replay' },
      differs: { disclosure: /requests wait unless the client uses WithRequireLeader/, bound: 25 },
    },
  ],
}
