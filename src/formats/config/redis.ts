import type { Millis } from '../../base/units.ts'
import { describeIgnored } from '../syntax/accounting.ts'
import type { Notice } from '../syntax/notice.ts'
import type { SourceCode } from '../syntax/program.ts'

/** A Redis command that sets a key only if it does not exist. */
export interface SetNx {
  /** The key's source text. */
  readonly key: string
  readonly ttl: Millis | undefined
  readonly notices: readonly Notice[]
}

/** `set(`, `call('SET',` or a command line. */
const COMMAND = /\b(set|setnx|setIfAbsent)\b(\s*\(|["']\s*,|[ \t]+)/gi
const MAX_COMMANDS = 2000
const NX = /\bnx\b(?!["']?\s*(?:=>|[:=])\s*false)/i
/** `PX 30`, `'EX', 30`, `ex=30`, `PX: 30`, `.px(30)` or `type: 'PX', value: 30`. */
const EXPIRY = /\b(PX|EX)\b["']?(?:, *value)?[\s,:=>(]+["']?([\w.$]+(?:\[\w+\]|\([\w.]*\))?(?: ?[*+/-] ?\w+)*)/i
/** Words that only spell NX and the expiry in some client. */
const SYNTAX = /^(nx|true|condition|expiration|type|new|setParams)$/i

/** Returns the key, value and options of a command whose arguments start at an offset. */
function argumentsOf(program: SourceCode, opening: string, offset: number): readonly string[] {
  if (opening.trim()) return program.argumentsAt(offset)
  const [line = ''] = program.text.slice(offset, offset + 500).split(/[\n;]/)
  if (/^[^\s,]+,/.test(line)) return line.split(/,\s*/)
  const [key = '', ...rest] = line.match(/"[^"]*"|'[^']*'|[^\s"']+/g) ?? []
  return [`"${key.replace(/["']/g, '')}"`, rest[0] ?? '', rest.slice(1).join(' ')]
}

function readSet(program: SourceCode, [key = '', , ...rest]: readonly string[]): readonly SetNx[] {
  const options = rest.join(', ')
  if (!NX.test(options)) return []
  const [written = '', unit = '', expiry] = EXPIRY.exec(options) ?? []
  // Our own export passes its TTL constant to a Lua script.
  const source = program.source('SET', { expiry: expiry?.startsWith('ARGV') ? 'TTL' : expiry })
  const ttl = source.time('expiry', unit.toUpperCase() === 'EX' ? 1000 : 1)
  const unused = (options.replace(written, '').match(/\b[a-z_]\w{0,40}/gi) ?? []).filter((word) => !SYNTAX.test(word))
  return [{ key, ttl, notices: [...source.finish(), ...describeIgnored('SET', unused)] }]
}

/** go-redis: `SetNX(ctx, key, value, expiry)`, without the context before version 8. An expiry of 0 means none. */
function readGo(program: SourceCode, args: readonly string[]): readonly SetNx[] {
  const source = program.source('SetNX', { expiry: args.at(-1) })
  return [{ key: args.at(-3) ?? '', ttl: source.goDuration('expiry') || undefined, notices: source.finish() }]
}

/** Spring Data Redis: `setIfAbsent(key, value, duration)` or `setIfAbsent(key, value, amount, unit)`. */
function readSpring(program: SourceCode, [key = '', , ...expiry]: readonly string[]): readonly SetNx[] {
  const source = program.source('setIfAbsent', { expiry: expiry.join(' * ') })
  return [{ key, ttl: source.time('expiry'), notices: source.finish() }]
}

/** Finds `SET key value NX PX 30000` as a command, in a Lua script, or as a call of a client library. */
export function findSetNx(program: SourceCode): readonly SetNx[] {
  if (!/nx\b|setIfAbsent/i.test(program.text)) return []
  return [...program.text.matchAll(COMMAND)]
    .slice(0, MAX_COMMANDS)
    .flatMap(({ 0: all, 1: name, 2: opening = '', index }) => {
      const args = argumentsOf(program, opening, index + all.length).filter(Boolean)
      if (name === 'SetNX' && opening.includes('(')) return readGo(program, args)
      return name === 'setIfAbsent' && opening.includes('(') ? readSpring(program, args) : readSet(program, args)
    })
}
