import { formatCount, formatQuantity } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import type { DecisionEvidence } from '../../contract/lab.ts'
import type { RunState } from '../../contract/run-state.ts'
import { recentHistoryRows } from '../../kits/control/loop.ts'
import { partRegistry } from './diagrams/parts.ts'
import { isSparePoolNeeded, type SwitchingEvent, type SwitchingWorld } from './model/index.ts'
import type { params } from './params.ts'

type SwitchingRunState = RunState<typeof params, SwitchingWorld>

function explainWrongState({ late, switch: { changeCount, consecutiveBreaches } }: SwitchingWorld['own']): string {
  if (consecutiveBreaches > 0) return 'the change is still pending'
  return late || changeCount === 0
    ? 'its threshold has not been crossed yet'
    : 'a misleading reading crossed its threshold'
}

/** Reports whether the user's switch is in the correct state and how often each switch has changed. */
export function caption({ params, world: { own, single } }: SwitchingRunState): Caption {
  const wrong = own.switch.on !== isSparePoolNeeded(params)
  const demand = isSparePoolNeeded(params) ? 'needed' : 'not needed'
  const { changeCount, on } = own.switch
  const cause = wrong ? `, because ${explainWrongState(own)}` : ''
  const state = `The spare pool is **${on ? 'on' : 'off'} ${wrong ? 'but' : 'and'} ${demand}**${cause}.`
  const changes =
    changeCount === 0
      ? 'not changed state'
      : `changed state ${changeCount === 1 ? 'once' : formatCount(changeCount, 'times')}`
  const plain =
    single.switch.changeCount > changeCount
      ? `; a single threshold would have made ${formatCount(single.switch.changeCount, 'changes')}`
      : ''
  return { tone: !wrong ? 'fine' : on ? 'caution' : 'failed', text: `${state} The switch has ${changes}${plain}.` }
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
