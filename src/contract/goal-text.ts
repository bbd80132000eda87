import { formatDuration, formatNumber, formatQuantity } from '../base/units.ts'
import type { Measurement } from './condition.ts'
import type { AnyLab } from './lab.ts'
import type { Goal } from './preset.ts'

/** Formats a measurement's value in its probe's unit. */
export const formatMeasurement = (lab: AnyLab, { probe, value, unfinished, overdue }: Measurement): string =>
  (unfinished ? 'unfinished' : formatQuantity(value, lab.probes[probe]?.unit ?? '')) +
  (overdue ? ` (${formatNumber(overdue)} overdue)` : '')

/** Formats a result. One that misses a limit but rounds to it is qualified, or it would appear to pass. */
export function formatResult(lab: AnyLab, { atLeast, atMost }: Goal, measurement: Measurement): string {
  const text = formatMeasurement(lab, measurement)
  if (measurement.unfinished) return text
  const roundsTo = (limit: number): boolean => formatMeasurement(lab, { ...measurement, value: limit }) === text
  if (atMost !== undefined && measurement.value > atMost && roundsTo(atMost)) return `just over ${text}`
  if (atLeast !== undefined && measurement.value < atLeast && roundsTo(atLeast)) return `just under ${text}`
  return text
}

/**
 * Formats a goal's results in several runs as a range: "4.1 s to 5.4 s". Returns an empty string for a goal that held
 * over a period, because its final values do not describe that period.
 */
export function formatResultRange(lab: AnyLab, goal: Goal, results: readonly Measurement[]): string {
  const shown = goal.for ? results.filter(({ passed }) => !passed) : results
  const open = shown.filter(({ unfinished, value }) => unfinished || !Number.isFinite(value))
  if (open.length > 0) return `no result in ${open.length} of ${results.length} runs`
  const texts = shown.toSorted((a, b) => a.value - b.value).map((result) => formatResult(lab, goal, result))
  return [...new Set([texts[0], texts.at(-1)])].join(' to ')
}

/** Describes a goal's bounds: "at least 300 ms for 2 s". */
export function describeBounds(lab: AnyLab, { probe, atMost, atLeast, for: held }: Goal): string {
  const text = (value: number): string => formatQuantity(value, lab.probes[probe]?.unit ?? '')
  const bounds = [
    ...(atLeast === undefined ? [] : [`at least ${text(atLeast)}`]),
    ...(atMost === undefined ? [] : [`at most ${text(atMost)}`]),
  ].join(' and ')
  return held ? `${bounds} for ${formatDuration(held)}` : bounds
}

/** Describes a goal: "Wait p99 at most 300 ms". */
export const describeGoal = (lab: AnyLab, goal: Goal): string =>
  `${lab.probes[goal.probe]?.label} ${describeBounds(lab, goal)}`

/** Describes a goal as an item of a challenge's list: "Items lost: none". It leaves out how long the goal must hold. */
export const describeGoalBriefly = (lab: AnyLab, goal: Goal): string =>
  `${lab.probes[goal.probe]?.label ?? goal.probe}: ${goal.atMost === 0 ? 'none' : describeBounds(lab, { ...goal, for: 0 })}`
