import {
  formatCount,
  formatDuration,
  formatEventTime,
  formatNumber,
  formatPercent,
  formatQuantity,
} from '../../base/units.ts'
import { type CaptionOf, defineCaption, defineResponse, selectTone } from '../../contract/caption.ts'
import { type Cause, createExplainers, type DecisionEvidence } from '../../contract/explanation.ts'
import { findRecent, type Numbers, type RunState } from '../../contract/run-state.ts'
import { CONTROL_PERIOD, recentHistoryRows } from '../../kits/control/loop.ts'
import { countRecentChanges, FLAPPING_CHANGES, FLAPPING_READINGS } from './diagrams/flapping.ts'
import { partRegistry } from './diagrams/parts.ts'
import { describeReading } from './diagrams/reading-text.ts'
import { isSparePoolNeeded, type SwitchingEvent, type SwitchingWorld } from './model/index.ts'
import { params, userSwitchRules } from './params.ts'

type SwitchingRunState = RunState<typeof params, SwitchingWorld>

const { own: ownEdges, reading: readingEdges, single: singleEdges } = partRegistry.parts
const changes = [ownEdges.turnsOn, ownEdges.turnsOff, ownEdges.confirmsOn, ownEdges.confirmsOff]
const comparisonChanges = [singleEdges.rises, singleEdges.falls]

export const percent = (ratio: number): string => formatQuantity(ratio, 'share')

const describeComparison = ({ changes: own, singleChanges }: Numbers<'changes' | 'singleChanges'>): string =>
  singleChanges > own ? `; a single threshold would have made ${formatNumber(singleChanges)}` : ''

export const flapping = defineCaption(
  'flapping',
  'failed',
  (data: Numbers<'recentChanges' | 'changes' | 'singleChanges'>) =>
    `The spare pool is **flapping**: it switched ${data.recentChanges} times in the last ` +
    `${formatDuration(FLAPPING_READINGS * CONTROL_PERIOD)}.`,
)

type PoolData = Numbers<'changes' | 'singleChanges'> &
  Readonly<Record<'isOn' | 'isNeeded' | 'isPending' | 'wasMisled', boolean>>

const pool = defineResponse(
  'pool',
  ({ isOn, isNeeded }) => selectTone({ failed: isNeeded && !isOn, caution: isOn && !isNeeded }),
  (data: PoolData) => {
    const { changes: count, isOn, isNeeded, isPending, wasMisled } = data
    const crossing = wasMisled
      ? 'a misleading reading crossed its threshold'
      : 'the latest reading did not cross its threshold'
    const why = isPending ? 'the change is still pending' : crossing
    const state = `${isOn ? 'on' : 'off'} ${isOn === isNeeded ? 'and' : 'but'} ${isNeeded ? 'needed' : 'not needed'}`
    if (isOn !== isNeeded) return `The spare pool is **${state}**: ${why}.`
    return `The spare pool is **${state}**, after ${formatCount(count, 'changes')}${describeComparison(data)}.`
  },
  ({ isOn, isNeeded }) => isOn && isNeeded,
)

export type SwitchingStatus = CaptionOf<typeof flapping | typeof pool>

/** Reports whether the user's switch is in the correct state and how often each switch has changed. */
export function status(run: SwitchingRunState): SwitchingStatus {
  const { latest, params } = run
  const { loop, own, single } = run.world
  const { changeCount, consecutiveBreaches, on } = own.switch
  const totals = { changes: changeCount, singleChanges: single.switch.changeCount }
  const rows = recentHistoryRows(loop, FLAPPING_READINGS + 1)
  const recentChanges = countRecentChanges(run.world)
  if (recentChanges >= FLAPPING_CHANGES) return flapping({ ...totals, recentChanges }, latest(...changes))
  const isNeeded = isSparePoolNeeded(params)
  const wasMisled = on !== isNeeded && !own.late && changeCount > 0
  const reading = latest(readingEdges.between, readingEdges.tooFew, readingEdges.tooSoon, readingEdges.done)
  const hasSwitched = wasMisled || (on && isNeeded && changeCount > 0)
  // Under a steady need, a switch that is right reports the single threshold's wrong change that it did not follow.
  const change = latest(...changes)
  const wrong = findRecent(run, FLAPPING_READINGS * CONTROL_PERIOD, on ? singleEdges.falls : singleEdges.rises)
  const isRight = on === isNeeded && rows.every((at) => loop.history.needed[at] === Number(isNeeded))
  const isAvoided = isRight && totals.singleChanges > changeCount && (wrong?.event ?? 0) > (change?.event ?? 0)
  const ownEvent = hasSwitched ? change : reading
  const event = isAvoided ? wrong : ownEvent
  return pool({ ...totals, isOn: on, isNeeded, isPending: consecutiveBreaches > 0, wasMisled }, event)
}

const { defineEvent, explainCaption } = createExplainers<typeof params, SwitchingWorld, SwitchingEvent>()

/** Offers what made the latest readings differ from the true utilization as causes. */
function listErrors({ now, params: values, world: { lastOutlier } }: SwitchingRunState): Cause<typeof params>[] {
  const outlier = { blames: [{ act: 'wild' }], text: `An outlier added ${percent(lastOutlier.points)} to one reading.` }
  const text = `Noise scattered the readings around a true utilization of ${percent(values.level)}.`
  return [
    ...(now - lastOutlier.at < FLAPPING_READINGS * CONTROL_PERIOD ? [outlier] : []),
    ...(values.noise > 0 && lastOutlier.at !== now
      ? [{ blames: [{ setting: 'noise', harmless: 0 }], text } as const]
      : []),
  ]
}

function blameNeed({ params: values, world }: SwitchingRunState, verb: 'is' | 'was'): Cause<typeof params> | undefined {
  if (!world.own.switch.on || !isSparePoolNeeded(values)) return undefined
  return {
    blames: [{ setting: 'level', harmless: 0 }],
    text:
      `The pool has turned on, and ${verb} needed: ` +
      `“Pool utilization” ${verb} set to ${percent(values.level)}, ` +
      `above ${percent(values.threshold)}.`,
  }
}

/** Whether the cooldown would block a change at the next reading. */
export const isCoolingDown = ({ params: values, world }: SwitchingRunState): boolean =>
  world.own.switch.readingsSinceChange + 1 < userSwitchRules(values).hold

/** Says what must happen before the pool switches. */
function describeWait(run: SwitchingRunState): string {
  const { consecutiveBreaches, on } = run.world.own.switch
  const { averaged, high, inARow, low } = userSwitchRules(run.params)
  const readings = `${inARow > 1 ? `${inARow} consecutive ` : ''}${averaged > 1 ? 'averaged ' : ''}readings`
  const crossing = `${readings} ${on ? `fall below ${percent(low)}` : `rise above ${percent(high)}`}`
  const cooldown = `its cooldown of ${formatDuration(run.params.hold)} ends${consecutiveBreaches > 0 ? '' : ` and ${crossing}`}`
  return `The pool stays ${on ? 'on' : 'off'} until ${isCoolingDown(run) ? cooldown : crossing}.`
}

/** Lists the settings that keep the pool in the wrong state. */
function listDelays(run: SwitchingRunState): readonly (Cause<typeof params> | undefined)[] {
  const { band, hold, level } = run.params
  const { high, low } = userSwitchRules(run.params)
  const state = run.world.own.switch.on ? 'on' : 'off'
  return [
    isCoolingDown(run)
      ? {
          blames: [{ setting: 'hold', harmless: 0 }],
          text: `The “Cooldown” of ${formatDuration(hold)} kept the pool ${state} after its last change, whatever the readings.`,
        }
      : undefined,
    low < level && level < high
      ? {
          blames: [{ setting: 'band', harmless: 0 }],
          text:
            `With “Hysteresis” of ${percent(band)}, the true utilization of ` +
            `${percent(level)} lies between the thresholds, where nothing changes.`,
        }
      : undefined,
  ]
}

const blameNarrowBand = ({ params: { band } }: SwitchingRunState): Cause<typeof params> => ({
  blames: [{ setting: 'band', harmless: Math.max(band, params.band.max) }],
  text: `“Hysteresis” of ${percent(band)} is too little for the scatter of the readings, so they cross both thresholds.`,
})

const evidence = (_: unknown, { world: { loop } }: SwitchingRunState): DecisionEvidence => ({
  title: 'Recent readings. Green means that the spare pool was actually needed.',
  items: recentHistoryRows(loop, 10).map((at) => ({
    label: formatPercent(loop.history.reading[at]!),
    tone: loop.history.needed[at] === 1 ? 'fine' : 'idle',
    event: loop.history.event[at]!,
  })),
})

export const explanations = [
  explainCaption(pool, ({ isOn, isNeeded }, context) => {
    if (!context.occurrence) return { rule: 'The switch has not had a reading yet.' }
    // A switch that changed rightly was not misled. The need may have arisen only since.
    const wasRight = context.world.own.switch.on === isSparePoolNeeded(context.params)
    const wrongChanges = isOn === isNeeded && wasRight ? comparisonChanges : [...changes, ...comparisonChanges]
    const isWrongChange = wrongChanges.some((part) => part === context.occurrence?.part)
    const hasChanged = context.world.own.switch.on !== isOn
    const need = isWrongChange ? blameNeed(context.present, 'is')?.text : undefined
    const state = isOn ? 'on' : 'off'
    const change = hasChanged ? `The pool is now ${state}.` : need
    const causes = isWrongChange
      ? listErrors(context)
      : [blameNeed(context, context.params.level === context.present.params.level ? 'is' : 'was')]
    return {
      causes: isOn === isNeeded ? causes : [...causes, ...listDelays(context.present)],
      // After an action, an undated reading would seem to be its result.
      rule: `At ${formatEventTime(context.now)}, t${describeReading(context.world, context.params).slice(1)}`,
      present: isOn === isNeeded ? change : describeWait(context.present),
    }
  }),
  explainCaption(flapping, (_, context) => ({ causes: [...listErrors(context), blameNarrowBand(context)] })),
  defineEvent([...changes, ...comparisonChanges], { reasoning: (_, run) => ({ causes: listErrors(run) }), evidence }),
  defineEvent([ownEdges.asksOn, ownEdges.asksOff, ownEdges.staysOff, ownEdges.staysOn], { evidence }),
]

/** Describes an event for the log. */
export function describeEvent(event: SwitchingEvent): string | undefined {
  if (event.type !== 'wild') return undefined
  return `The next reading is ${event.points > 0 ? 'far too high' : 'far too low'}`
}
