import type { ParamValues } from '../contract/param.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { parseValue, serializeNumber, serializeValue } from './value-text.ts'

/**
 * Serialises acts for links: `5000:burst(calls=50);20000:failureShare=0.5,mode=down`. Each entry has a time, an
 * optional act with arguments, and optional parameter changes.
 */
export const serializeActs = (acts: readonly PlannedAct[]): string => acts.map(serializeAct).join(';')

function serializeAct({ at, do: name, with: args, set }: PlannedAct): string {
  const numbers = args ? `(${pairs(args)})` : ''
  const call = name === undefined ? [] : [name + numbers]
  return `${serializeNumber(at)}:${[...call, ...(set ? [pairs(set)] : [])].join(',')}`
}

const pairs = (record: ParamValues): string =>
  Object.entries(record)
    .map(([name, value]) => `${name}=${serializeValue(value)}`)
    .join(',')

const SHAPE = /^([^:]*):(?:([^(),=]+)(?:\(([^()]*)\))?(?:,|$))?(.*)$/s

/** Parses acts without validating them. A malformed entry is returned as a string. */
export const parseActs = (text: string): readonly unknown[] => (text === '' ? [] : text.split(';').map(parseAct))

function parseAct(text: string): unknown {
  const [, at = '', name, args, set = ''] = SHAPE.exec(text) ?? []
  if (at === '') return text
  return {
    at: parseValue(at),
    ...(name === undefined ? {} : { do: name }),
    ...(args ? { with: recordOf(args) } : {}),
    ...(set ? { set: recordOf(set) } : {}),
  }
}

/** Matches commas between pairs, but not those inside a load trace, which precede a time and a colon. */
const BETWEEN = /,(?!\d+(?:\.\d+)?:)/

function recordOf(text: string): Readonly<Record<string, unknown>> {
  const record: Record<string, unknown> = Object.create(null)
  for (const pair of text.split(BETWEEN)) {
    const [name = '', ...rest] = pair.split('=')
    record[name] = parseValue(rest.join('='))
  }
  return record
}
