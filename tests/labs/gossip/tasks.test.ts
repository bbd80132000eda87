import { gossip } from '../../../src/labs/gossip/lab.ts'
import { describeTasks } from '../../tasks/task-contract.ts'

await describeTasks(gossip, {
  '6.1': {
    correct: [{ way: 'push', fanout: 3 }],
    mistakes: {
      'plain push': { answer: { way: 'push' }, says: /only [\d.]+% of the nodes have the update/ },
      'push that misses the last nodes': {
        answer: { way: 'push', fanout: 2 },
        says: /has yet to reach \d of the 1,000/,
      },
      'a large fan-out': { answer: { fanout: 4 }, says: /carry nothing new/, at: [600, 1200] },
    },
  },
  '6.2': {
    correct: [{ 'n5.version': 'v1', 'n0.version': 'V0' }],
    mistakes: {
      'dead always wins': {
        answer: { 'n5.state': 'dead', 'n5.version': '0' },
        says: /^2 of 12 cells differ from the run\. See “n5, Merged state”\. The remote entry is newer/,
      },
      'the local entry wins a tie': { answer: { 'n0.state': 'alive' }, says: /equal, so the more severe remote state/ },
      'a suspicion outlives its refutation': { answer: { 'n1.state': 'suspect' }, says: /The local entry is newer/ },
    },
  },
  '6.3': {
    correct: [{ 'node1.suspect': '11 s', 'node2.dead': '16,000 ms', 'node3.alive': '3.001' }],
    mistakes: {
      'the timeout counts from the crash': { answer: { 'node1.suspect': '12' }, says: /last heartbeat at 4 s/ },
      'every peer declares the failure': { answer: { 'node3.dead': '15' }, says: /takes 3 s to reach node 3/ },
    },
  },
})
