import type { LabBeats } from '../../../src/contract/beats.ts'
import type { params } from './params.ts'

/** The walkthrough's sentences. Until you add a `mechanism`, its responses are told from the diagram's arrows. */
export const beats: LabBeats<typeof params> = {
  buttons: {
    burst: {
      done: 'sent a burst of requests',
      happened: 'a burst of requests arrived',
      meaning: 'Each needs a free slot.',
      object: 'bulkhead',
    },
    slow: {
      done: 'slowed the service',
      happened: 'the service slowed down',
      meaning: 'Each request keeps its slot for longer.',
      object: 'bulkhead',
    },
  },
  settings: {
    rate: { meaning: 'That is how often requests arrive.', object: 'bulkhead' },
    serviceTime: { meaning: 'A request keeps its slot for about that long.', object: 'bulkhead' },
  },
}
