import { formatCount, formatEventTime, formatRoundedDuration } from '../../base/units.ts'
import type { Lane, LaneLooks, LaneMark, Period } from '../../contract/lanes.ts'

/** A view tells this many of a lane's latest periods and marks. */
const MAX_FACTS = 8

/** Returns a timeline period's spoken name: its state's label in the legend, and its own longest label. */
export function namePeriod({ labels = [], state }: Period, { looks }: LaneLooks): string {
  const [text] = labels
  const name = looks[state]?.label
  if (name === undefined || text === undefined) return name ?? text ?? state
  return text.includes(name) ? text : `${name} (${text})`
}

/** Tells a lane's latest periods and marks in order of time. */
export function describeLane(lane: Lane, style: LaneLooks, limit = MAX_FACTS): string {
  const { endText, marks = [], name, periods } = lane
  const describePeriod = (period: Period): string =>
    `${namePeriod(period, style)} from ${formatEventTime(period.from)} for ${formatRoundedDuration(period.to - period.from)}`
  const describeMark = ({ at, kind }: LaneMark): string =>
    `${style.markLooks?.[kind]?.label ?? kind} at ${formatEventTime(at)}`
  const timeOf = (fact: Period | LaneMark): number => ('state' in fact ? fact.from : fact.at)
  const facts = [...periods, ...marks].sort((a, b) => timeOf(a) - timeOf(b))
  const told = facts.slice(-limit).map((fact) => ('state' in fact ? describePeriod(fact) : describeMark(fact)))
  const earlier = facts.length > limit ? [`after ${formatCount(facts.length - limit, 'earlier changes')}`] : []
  const text = [...earlier, ...told, ...(endText ? [endText] : [])].join(', ') || 'no activity'
  return name ? `${name}: ${text}.` : `${text}.`
}
