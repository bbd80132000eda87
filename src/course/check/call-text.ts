import type { CodeCall } from '../../contract/check.ts'
import type { CodeValue } from '../../contract/design/code-slot.ts'

/** Longer values are cut off, because the learner's code chooses its results. */
const MAX_VALUE_LENGTH = 240

function write(value: CodeValue): string {
  if (typeof value === 'number') return String(Number(value.toFixed(3)))
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value !== 'object' || value === null) return String(value)
  if (Array.isArray(value)) return `[${value.map(write).join(', ')}]`
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${write(field)}`)
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`
}

/** Writes a value as a JavaScript literal, with at most three decimal places. */
export function formatCodeValue(value: CodeValue): string {
  const text = write(value)
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text
}

/** Writes a call as code: `allow("user-1", 100, 1)`, or the name of a property that was read. */
export const formatCall = ({ method, args, isProperty }: CodeCall): string =>
  isProperty ? method : `${method}(${args.map(formatCodeValue).join(', ')})`
