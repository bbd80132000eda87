import { formatEventTime } from '../../../base/units.ts'
import type { Lane } from '../../../contract/lanes.ts'
import { describeLane } from '../../../view/spoken/lanes.ts'
import { STALE, STORED } from '../model/spans.ts'
import type { LockTimeline } from './data/timeline.ts'
import type { TimelineWrite } from './data/timeline-items.ts'
import { listClientPeriods, listLockPeriods, listValuePeriods, looks } from './periods.ts'

/** Every stale write is told, but only this many of the latest others. */
const MAX_WRITES = 4

const spokenLooks = {
  ...looks,
  believes: { ...looks.believes, label: 'thinks it holds the lock' },
  granted: { ...looks.granted, label: 'really holds the lock' },
}

/** Tells each row of the lock's timeline, its writes, and what a stale write did. */
export function describeTimeline(timeline: LockTimeline): readonly string[] {
  const { clients, locks, staleWrite, tokens, writes } = timeline
  const lanes: readonly Lane[] = [
    ...locks.map((lock) => ({ name: `Lock ${lock + 1}`, periods: listLockPeriods(timeline, lock) })),
    ...clients.map((client) => ({ name: `Client ${client}`, periods: listClientPeriods(timeline, client) })),
    { name: 'Storage', periods: listValuePeriods(timeline) },
  ]
  const describeWrite = ({ at, client, flags, token }: TimelineWrite): string =>
    `${flags & STALE ? 'Stale write' : 'Write'} of client ${client}${tokens ? ` with token ${token}` : ''} ` +
    `${flags & STORED ? 'accepted' : 'rejected'} at ${formatEventTime(at)}.`
  return [
    ...(staleWrite ? [`${staleWrite.text}.`] : []),
    ...lanes.map((lane) => describeLane(lane, { looks: spokenLooks })),
    ...writes.filter(({ flags }, index) => flags & STALE || index >= writes.length - MAX_WRITES).map(describeWrite),
  ]
}
