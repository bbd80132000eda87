import type { Playground } from '../../contract/play.ts'
import { experiment } from './experiment.ts'
import type { GossipWorld } from './model/world.ts'
import type { params } from './params/index.ts'
import { without } from './without.ts'

export const play: Playground<typeof params, GossipWorld> = {
  buttons: [['partition', 'heal']],
  timeline: { signal: ['informed'], response: [], result: ['tellings'] },
  metrics: ['informed', 'timeToAll'],
  off: ({ rumors, watch }) =>
    !rumors && watch === 'off'
      ? { text: 'Failure detection is off, so no node notices a crash.', label: 'Enable SWIM', set: { watch: 'swim' } }
      : undefined,
  sendOne: { act: 'sendOne', noun: 'rumor', stops: ({ tracked }) => tracked.stops },
  experiment,
  without,
  firstToTune: 'k',
}
