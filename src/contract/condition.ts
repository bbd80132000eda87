import type { AnyLab } from './lab.ts'
import type { Condition, Goal } from './preset.ts'

/** A goal measured at the end of one run. */
export interface Measurement {
  readonly probe: string
  /** The final probe value or, if the goal was not met for long enough, the last sample outside its bounds. */
  readonly value: number
  readonly passed: boolean
  /**
   * The goal failed because a timed event or a response was still awaited, so `value` is not a completed measurement.
   */
  readonly unfinished?: boolean
  /** On a missed goal: the number of overdue requests, which `value` counts as failed. */
  readonly overdue?: number
}

const AMOUNT = String.raw`\d+(?:\.\d+)?(?:e-?\d+)?`
const TIME = new RegExp(`^at:(${AMOUNT})$`)
const PART = /^([^:]+)(?::([1-9]\d{0,14}))?$/
const GOAL = new RegExp(`^([^:]+)(?::atLeast:(-?${AMOUNT}))?(?::atMost:(-?${AMOUNT}))?(?::for:(${AMOUNT}))?$`)
const goalFields = ['atLeast', 'atMost', 'for'] as const

/**
 * Serialises a condition for links, files and the CLI: `machine.opens`, `machine.opens:3` (third occurrence),
 * `p99:atLeast:300`, `p99:atLeast:300:for:2000` or `at:45000`. Times are in milliseconds and ratios range from 0 to 1.
 */
export const serializeCondition = (condition: Condition): string => fieldsOf(condition).join(':').replaceAll('+', '')

function fieldsOf(condition: Condition): readonly (string | number)[] {
  if ('at' in condition) return ['at', condition.at]
  if ('part' in condition) return condition.times === undefined ? [condition.part] : [condition.part, condition.times]
  return [
    condition.probe,
    ...goalFields.flatMap((name) => (condition[name] === undefined ? [] : [name, condition[name]])),
  ]
}

/** Parses a serialised condition. Returns undefined if it is malformed or names an unknown part or probe. */
export function parseCondition(lab: AnyLab, text: string): Condition | undefined {
  const at = Number(TIME.exec(text)?.[1])
  if (Number.isFinite(at)) return { at }
  const [, part = '', times] = PART.exec(text) ?? []
  if (lab.partRegistry.names.includes(part)) return times === undefined ? { part } : { part, times: Number(times) }
  return parseGoal(lab, text)
}

/** Parses a probe condition. Returns undefined if its bounds are missing or contradictory. */
export function parseGoal(lab: AnyLab, text: string): Goal | undefined {
  const [, probe = '', ...numbers] = GOAL.exec(text) ?? []
  const bounds = goalFields.flatMap((name, i) =>
    numbers[i] === undefined ? [] : [[name, Number(numbers[i])] as const],
  )
  if (!Object.hasOwn(lab.probes, probe) || !bounds.every(([, value]) => Number.isFinite(value))) return undefined
  const goal: Goal = { probe, ...Object.fromEntries(bounds) }
  const { atLeast = -Infinity, atMost = Infinity } = goal
  return atLeast <= atMost && (goal.atLeast ?? goal.atMost) !== undefined ? goal : undefined
}
