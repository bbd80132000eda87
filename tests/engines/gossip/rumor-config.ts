import type { RumorConfig } from '../../../src/engines/gossip/rumor.ts'

/** The variant in Table 1 of Demers et al., with k = 1. */
export const table1: RumorConfig = {
  way: 'push',
  fanout: 1,
  response: 'feedback',
  interest: 'counter',
  k: 1,
  judged: 'cycleStart',
  counts: 'consecutive',
  moves: 'eachTime',
}
