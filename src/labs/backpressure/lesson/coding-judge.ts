import { formatCount } from '../../../base/units.ts'
import type { CodeValue } from '../../../contract/code-slot.ts'
import type { CodeCall, RuleViolation } from '../../../contract/coding-task.ts'
import type { Watermarks } from '../../../engines/backpressure/watermarks.ts'

/** A range of depths. `rising` and `falling` lie between the watermarks, with backpressure off and on. */
export type Zone = 'low' | 'rising' | 'high' | 'full' | 'falling'

const states: Readonly<Record<Zone, string>> = {
  low: 'accepting',
  rising: 'accepting',
  high: 'pressuring',
  full: 'rejecting',
  falling: 'pressuring',
}

function findZone(depth: number, before: CodeValue, { capacity, high, low }: Watermarks): Zone {
  if (depth >= capacity) return 'full'
  if (depth > high) return 'high'
  if (depth < low) return 'low'
  return before === 'accepting' ? 'rising' : 'falling'
}

function describeZone(zone: Zone, { capacity, high, low }: Watermarks): string {
  const between = `between the watermarks ${low} and ${high}`
  return {
    low: `below the low watermark of ${low}`,
    rising: `${between}, and backpressure was off`,
    high: `above the high watermark of ${high} and below the capacity of ${capacity}`,
    full: 'which is its capacity',
    falling: `${between}, and backpressure was on`,
  }[zone]
}

const isRelated = ({ isProperty }: CodeCall): boolean => !isProperty

/** Exactly at a watermark, the state may already have changed. */
const isBorderline = (depth: number, state: CodeValue, { high, low }: Watermarks): boolean =>
  (depth === high && state === 'pressuring') || (depth === low && state === 'accepting')

/** Follows the items through the calls, and returns the first wrong result. States are judged only in `zones`. */
export function findWrongResult(
  calls: readonly CodeCall[],
  marks: Watermarks,
  zones: readonly Zone[],
): RuleViolation | undefined {
  const items: CodeValue[] = []
  let before: CodeValue = 'accepting'
  for (const call of calls) {
    const { args, method, result } = call
    const depth = items.length
    const holds = `The queue holds ${formatCount(depth, 'items')}`
    if (method === 'offer') {
      const fits = depth < marks.capacity
      if (result !== fits)
        return { call, expected: String(fits), reason: `${holds}, and its capacity is ${marks.capacity}.`, isRelated }
      if (fits) items.push(args[0])
    } else if (method === 'take') {
      const oldest = items.shift()
      if (result !== oldest)
        return { call, expected: String(oldest), reason: 'That item has waited longest.', isRelated }
    } else if (method === 'state') {
      const zone = findZone(depth, before, marks)
      if (zones.includes(zone) && result !== states[zone] && !isBorderline(depth, result, marks))
        return { call, expected: `"${states[zone]}"`, reason: `${holds}, ${describeZone(zone, marks)}.`, isRelated }
      before = result
    }
  }
  return undefined
}
