import type { Playground } from '../../contract/play.ts'
import { experiment } from './experiment.ts'
import type { GossipWorld } from './model/world.ts'
import type { GossipParams, params } from './params/index.ts'
import { without } from './without.ts'

/** A row about failure detection, which is the subject once rumors are off. */
const withoutRumors = (key: string) => ({ key, shownWhen: ({ rumors }: GossipParams) => !rumors })

export const play: Playground<typeof params, GossipWorld> = {
  buttons: [['partition', 'heal']],
  timeline: {
    signal: [{ key: 'rumorCurves', aside: '(one curve per rumor)' }, withoutRumors('members')],
    response: ['tellings', withoutRumors('agreement')],
    result: [{ key: 'rumorDots', isMain: true }, withoutRumors('mistakes'), withoutRumors('traffic')],
  },
  metrics: ['informed', 'lastTimeToAll', 'timeToAll'],
  off: ({ rumors, watch }) =>
    !rumors && watch === 'off'
      ? { text: 'Failure detection is off, so no node notices a crash.', label: 'Enable SWIM', set: { watch: 'swim' } }
      : undefined,
  sendOne: { act: 'sendOne', noun: 'rumor', stops: ({ tracked }) => tracked.stops },
  experiment,
  without,
  firstToTune: 'k',
}
