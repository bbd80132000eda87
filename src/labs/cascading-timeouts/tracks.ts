import { entryRow, oldest } from '../../base/circular-log.ts'
import type { Track } from '../../contract/track.ts'
import type { ChainWorld } from './model/world.ts'
import type { params } from './params/index.ts'

export const tracks: readonly Track<typeof params, ChainWorld>[] = [
  {
    kind: 'dots',
    key: 'deadlineDots',
    title: 'Time left after queueing, as backend C sees it',
    scale: 'duration',
    markLooks: {
      rejected: { label: 'rejected', shape: 'cross', tone: 'refused' },
      started: { label: 'started', shape: 'dot', tone: 'fine' },
      late: { label: 'too late', shape: 'diamond', tone: 'caution' },
    },
    guide: { probe: 'timeNeeded', label: 'time needed' },
    empty: 'No call has reached C yet.',
    count: ({ dequeued }) => dequeued.total,
    read({ dequeued }, index) {
      if (index < oldest(dequeued)) return undefined
      const at = entryRow(dequeued, index)
      const value = dequeued.left[at]!
      if (!dequeued.started[at]) return { kind: 'rejected', value }
      return { kind: dequeued.callerLeft[at]! < dequeued.needed[at]! ? 'late' : 'started', value }
    },
  },
]
