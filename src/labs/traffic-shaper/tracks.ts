import { runsCode } from '../../contract/design/code-slot.ts'
import type { Track } from '../../contract/track.ts'
import type { ShaperWorld } from './model/world.ts'
import type { params } from './params.ts'

export const tracks: readonly Track<typeof params, ShaperWorld>[] = [
  {
    kind: 'lanes',
    key: 'schedulerLane',
    title: 'Scheduler sends',
    shownWhen: (values) => !runsCode(values),
    looks: {
      priority: { label: 'by priority', fill: 'solid', tone: 'fine' },
      shared: { label: 'by share', fill: 'solid', tone: 'idle' },
      fifo: { label: 'oldest first', fill: 'solid', tone: 'caution' },
    },
    count: () => 1,
    name: () => '',
    state: (_world, _member, { scheduler }) =>
      scheduler === 'fifo' || scheduler === 'priority' ? scheduler : 'shared',
  },
]
