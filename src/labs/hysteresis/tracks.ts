import type { LanesTrack, Track } from '../../contract/track.ts'
import type { SwitchingWorld } from './model/index.ts'
import type { params } from './params.ts'

const switchLane = (which: 'own' | 'single', title: string): LanesTrack<typeof params, SwitchingWorld> => ({
  kind: 'lanes',
  key: `${which}Lane`,
  title,
  looks: {
    off: { label: 'pool off', fill: 'tint', tone: 'idle' },
    on: { label: 'pool on', fill: 'solid', tone: 'fine' },
  },
  count: () => 1,
  name: () => '',
  state: (world) => (world[which].switch.on ? 'on' : 'off'),
})

export const tracks: readonly Track<typeof params, SwitchingWorld>[] = [
  switchLane('own', 'Your switch'),
  switchLane('single', 'One threshold'),
]
