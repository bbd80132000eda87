import { trafficShaper } from '../../../src/labs/traffic-shaper/lab.ts'
import { answers } from '../../tasks/code/answers/traffic-shaper.ts'
import { describeCodingTask } from '../../tasks/coding-contract.ts'

await describeCodingTask(trafficShaper, {
  answers,
  bugs: {
    'it sends a packet twice': { replace: ['send: packet.id', 'send: 1'], rule: 'priority', says: /still queued/ },
    'it always waits': {
      replace: ['if (early > 0) return { wait: early }', 'return { wait: 0 }'],
      rule: 'priority',
      says: /40 ms.*sent nothing/,
    },
    'voice only takes turns': {
      replace: ["each.type === 'voice'", 'false'],
      rule: 'priority',
      says: /40 ms.*sent \d+ packets ahead of it/,
    },
    'credit grows without bound': {
      replace: ['Math.max(this.due, now)', 'this.due'],
      rule: 'limit',
      says: /more than the rate allows/,
    },
    'there is no burst': { replace: ['(burst * 1000)', '(3000 * 1000)'], rule: 'burst', says: /150 ms/ },
    'it trusts the mark': { replace: ['each.bytes <= SPARSE', 'true'], rule: 'greedy', says: /an upload/ },
    'it never drops': { replace: ['> this.config.burst', '> Infinity'], rule: 'queue', says: /1.5 s/ },
  },
})
