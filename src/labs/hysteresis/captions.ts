import { formatCount, formatDuration, formatQuantity } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import { defineCaption, type Inquiry } from '../../contract/caption.ts'
import type { DecisionEvidence } from '../../contract/lab.ts'
import type { Numbers, RunState } from '../../contract/run-state.ts'
import { CONTROL_PERIOD, recentHistoryRows } from '../../kits/control/loop.ts'
import { partRegistry } from './diagrams/parts.ts'
import { describeReading } from './diagrams/reading-text.ts'
import { isSparePoolNeeded, type SwitchingEvent, type SwitchingWorld } from './model/index.ts'
import type { params } from './params.ts'

type SwitchingInquiry = Inquiry<typeof params, SwitchingWorld, SwitchingEvent>
type SwitchingRunState = RunState<typeof params, SwitchingWorld>

const { own: ownEdges, reading: readingEdges } = partRegistry.parts
const changes = [ownEdges.turnsOn, ownEdges.turnsOff, ownEdges.confirmsOn, ownEdges.confirmsOff]

/** The switch flaps if it changes at least `FLAPPING_CHANGES` times within this many readings. One outlier causes two. */
const FLAPPING_READINGS = 20
const FLAPPING_CHANGES = 3

const percent = (ratio: number): string => formatQuantity(ratio, 'share')

const describeComparison = ({ changes: own, singleChanges }: Numbers<'changes' | 'singleChanges'>): string =>
  singleChanges > own ? `; a single threshold would have made ${formatCount(singleChanges, 'changes')}` : ''

const flapping = defineCaption(
  'flapping',
  'failed',
  (figures: Numbers<'recentChanges' | 'changes' | 'singleChanges'>) =>
    `The spare pool is **flapping**: it switched ${figures.recentChanges} times in the last ` +
    (`${formatDuration(FLAPPING_READINGS * CONTROL_PERIOD)}. ` +
      `The switch has changed state ${formatCount(figures.changes, 'times')}`) +
    `${describeComparison(figures)}.`,
)

type PoolFigures = Numbers<'changes' | 'singleChanges'> &
  Readonly<Record<'isOn' | 'isNeeded' | 'isPending' | 'wasMisled', boolean>>

const pool = defineCaption(
  'pool',
  ({ isOn, isNeeded }) => (isOn === isNeeded ? 'fine' : isOn ? 'caution' : 'failed'),
  (figures: PoolFigures) => {
    const { changes: count, isOn, isNeeded, isPending, wasMisled } = figures
    const why = isPending
      ? 'the change is still pending'
      : wasMisled
        ? 'a misleading reading crossed its threshold'
        : 'its threshold has not been crossed yet'
    const state = `${isOn ? 'on' : 'off'} ${isOn === isNeeded ? 'and' : 'but'} ${isNeeded ? 'needed' : 'not needed'}`
    const history =
      count === 0 ? 'not changed state' : `changed state ${count === 1 ? 'once' : formatCount(count, 'times')}`
    return (
      `The spare pool is **${state}**${isOn === isNeeded ? '' : `, because ${why}`}. ` +
      `The switch has ${history}${describeComparison(figures)}.`
    )
  },
)

/** Reports whether the user's switch is in the correct state and how often each switch has changed. */
export function caption({ latest, params, world: { loop, own, single } }: SwitchingRunState): Caption {
  const { changeCount, consecutiveBreaches, on } = own.switch
  const totals = { changes: changeCount, singleChanges: single.switch.changeCount }
  const states = recentHistoryRows(loop, FLAPPING_READINGS + 1).map((at) => loop.history.own[at])
  const recentChanges = states.filter((state, index) => index > 0 && state !== states[index - 1]).length
  if (recentChanges >= FLAPPING_CHANGES) return flapping({ ...totals, recentChanges }, latest(...changes))
  const isNeeded = isSparePoolNeeded(params)
  const wasMisled = on !== isNeeded && !own.late && changeCount > 0
  const event =
    wasMisled || (on && isNeeded && changeCount > 0)
      ? latest(...changes)
      : latest(readingEdges.between, readingEdges.tooFew, readingEdges.tooSoon, readingEdges.done)
  return pool({ ...totals, isOn: on, isNeeded, isPending: consecutiveBreaches > 0, wasMisled }, event)
}

/** Compares the reading that the switch acted on with its threshold, and with the true utilization. */
export function account({ occurrence, params, world }: SwitchingInquiry): string | undefined {
  const truth = `Utilization is ${percent(params.level)}, and the pool is really needed above ${percent(params.threshold)}.`
  if (!occurrence) return `${truth} The switch has not had a reading yet.`
  if (Object.values<number>(partRegistry.parts.single).includes(occurrence.part)) return undefined
  const { high, low } = world.rule
  const rule =
    high === low
      ? `The switch sees only noisy readings, and compares them with ${percent(high)}.`
      : `The switch sees only noisy readings. It turns on at its upper threshold of ${percent(high)}, ` +
        `and off at its lower one of ${percent(low)}.`
  return `${truth} ${rule} ${describeReading(world, params)}`
}

const shown = new Set<number>(Object.values({ ...partRegistry.parts.own, ...partRegistry.parts.single }))

/** Lists the readings that led to a state change. */
export function evidence(part: number, { world: { loop } }: SwitchingRunState): DecisionEvidence | undefined {
  if (!shown.has(part)) return undefined
  return {
    title: 'Recent readings. Green means that the spare pool was actually needed.',
    items: recentHistoryRows(loop, 10).map((at) => ({
      label: formatQuantity(Math.round(loop.history.reading[at]! * 100) / 100, 'share'),
      tone: loop.history.needed[at] === 1 ? 'fine' : 'idle',
      event: loop.history.event[at]!,
    })),
  }
}

/** Describes an event for the log. */
export const describeEvent = (event: SwitchingEvent): string | undefined =>
  event.type === 'wild' ? `The next reading is ${event.points > 0 ? 'far too high' : 'far too low'}` : undefined
