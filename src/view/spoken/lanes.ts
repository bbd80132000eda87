import { formatCount, formatEventTime, formatRoundedDuration } from '../../base/units.ts'
import type { Lane, LaneLooks, Period } from '../../contract/lanes.ts'

/** A view tells this many of a lane's latest periods and marks. */
const MAX_FACTS = 8

/** Names a period by its look and by the longest text that may be drawn on it. */
export function namePeriod({ labels = [], state }: Period, { looks }: LaneLooks): string {
  const [text] = labels
  const name = looks[state]?.label
  if (name === undefined || text === undefined) return name ?? text ?? state
  return text.includes(name) ? text : `${name} (${text})`
}

/** Tells a lane's latest periods and marks in order of time. */
export function describeLane(lane: Lane, style: LaneLooks, limit = MAX_FACTS): string {
  const { endText, marks = [], name, periods } = lane
  const facts = [
    ...periods.map((period) => ({ at: period.from, period })),
    ...marks.map(({ at, kind }) => ({ at, kind })),
  ].sort((a, b) => a.at - b.at)
  const told = facts
    .slice(-limit)
    .map((fact) =>
      'period' in fact
        ? `${namePeriod(fact.period, style)} from ${formatEventTime(fact.at)} for ${formatRoundedDuration(fact.period.to - fact.at)}`
        : `${style.markLooks?.[fact.kind]?.label ?? fact.kind} at ${formatEventTime(fact.at)}`,
    )
  const earlier = facts.length > limit ? [`after ${formatCount(facts.length - limit, 'earlier changes')}`] : []
  const text = [...earlier, ...told, ...(endText ? [endText] : [])].join(', ') || 'no activity'
  return name ? `${name}: ${text}.` : `${text}.`
}
