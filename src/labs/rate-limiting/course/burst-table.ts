import type { Millis } from '../../../base/units.ts'
import type { TableDeclaration, TableRow } from '../../../course/model/table-task.ts'
import { type LaneKey, limiterIndex } from '../model/lanes.ts'
import type { LimiterWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'

const BURST_SIZE = 15
const bursts: Readonly<Record<string, Millis>> = { first: 1000, second: 4200, third: 6200 }
const times = Object.values(bursts)

/** Counts the calls of the burst at `time` that a limiter accepted. */
const countAccepted = ({ history }: LimiterWorld, lane: LaneKey, time: Millis): number =>
  history.admitted.filter((lanes, slot) => history.time[slot] === time && (lanes & (1 << limiterIndex[lane])) !== 0)
    .length

/** `explanations` has one sentence for each burst. */
const row = (
  lane: LaneKey,
  label: string,
  stores: string,
  explanations: readonly string[],
): TableRow<typeof params, LimiterWorld> => ({
  key: lane,
  label,
  readings: [
    { at: 0, read: () => ({ stores }) },
    ...Object.entries(bursts).map(([column, time], index) => ({
      at: time + 1,
      read: ({ world }: { readonly world: LimiterWorld }) => ({
        [column]: { value: countAccepted(world, lane, time), explanation: explanations[index]! },
      }),
    })),
  ],
})

/** How many calls of three bursts each algorithm accepts. */
export const burstTable: TableDeclaration<typeof params, LimiterWorld> = {
  caption: 'Calls accepted from each burst',
  facts: [
    `Each burst is ${BURST_SIZE} calls at the same instant. There is no other traffic.`,
    'The token bucket starts full with 10 tokens and regains 2 per second. A call takes one whole token.',
    'The sliding window log allows a call if it has allowed fewer than 10 in the last 5 s.',
    'The leaky queue forwards the first call at once, and then one every 500 ms. Up to 10 more can wait. Both count as accepted.',
  ],
  rowHeading: 'Algorithm',
  columns: [
    { key: 'stores', label: 'What it stores', kind: 'given' },
    ...Object.entries(bursts).map(
      ([key, time]) => ({ key, label: `Burst at ${time / 1000} s`, kind: 'number', unit: 'calls' }) as const,
    ),
  ],
  scenario: {
    preset: 'token-bucket',
    set: { pattern: 'none', background: 0, showSlidingLog: true, showLeakyQueue: true },
    acts: times.map((at) => ({ at, do: 'burst', with: { calls: BURST_SIZE } })),
  },
  until: 8000,
  rows: [
    row('tokenBucket', 'Token bucket', 'A token count and a time', [
      'A full bucket allows as many calls at once as it holds tokens.',
      'The first burst emptied the bucket. It has refilled for 3.2 s since, and only whole tokens count.',
      'The second burst left less than one token, and the bucket has refilled for 2 s since.',
    ]),
    row('slidingLog', 'Sliding window log', 'The time of each allowed call', [
      'The log is empty, so it allows calls until it has reached its limit.',
      'The calls of the first burst are less than 5 s old, so they still fill the log.',
      'The calls of the first burst have all expired, and rejected calls were never logged.',
    ]),
    row('leakyQueue', 'Leaky bucket (queue)', 'The waiting calls', [
      'One call is forwarded at once and needs no place in the queue. The others wait as long as there is room.',
      'A call has left the full queue every 500 ms since the first burst, and each freed one place.',
      'The second burst filled the queue again, and a call has left it every 500 ms since.',
    ]),
  ],
}
