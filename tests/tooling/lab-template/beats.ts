import type { LabBeats } from '../../../src/contract/beats.ts'
import type { params } from './params.ts'

/** The walkthrough's sentences. Until you add a `mechanism`, its responses are told from the diagram's arrows. */
export const beats: LabBeats<typeof params> = {
  buttons: {
    burst: ['sent a burst of requests', 'a burst of requests arrived', 'Each needs a free slot.', 'bulkhead'],
    slow: ['slowed the service', 'the service slowed down', 'Each request keeps its slot for longer.', 'bulkhead'],
  },
  settings: {
    rate: ['That is how often requests arrive.', 'bulkhead'],
    serviceTime: ['A request keeps its slot for about that long.', 'bulkhead'],
  },
}
