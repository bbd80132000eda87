import type { Millis } from '../base/units.ts'
import { formatParamValue, qualifiedLabel } from '../contract/display/text.ts'
import { describeInterception, type Interception } from '../contract/interception.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Param, ParamValue } from '../contract/param.ts'
import type { ActHistory, ControlUses } from './counterfactual.ts'

/** Changes of one setting that follow each other within this much playback are one drag. */
const DRAG_GAP: Millis = 1000

const VERBS = {
  own: { up: 'raised', down: 'lowered', other: 'set' },
  scheduled: { up: 'rose', down: 'fell', other: 'changed' },
} as const

/** Says what was done with one slider or button. `isOwn` addresses the user; otherwise the scenario did it. */
export function describeUses(
  lab: AnyLab,
  { acts, events, params }: ActHistory,
  uses: ControlUses,
  isOwn: boolean,
  speed: number,
  interceptions: readonly Interception[],
): string {
  const own = interceptions.filter(({ event }) => uses.some((index) => events[index] === event))
  if (own.length > 0) return describeInterceptions(own, isOwn)
  const last = acts[uses.at(-1)!]!
  const act = last.do === undefined ? undefined : lab.acts[last.do]
  if (act) {
    const times = uses.length > 1 ? ` ${uses.length} times` : ''
    return isOwn
      ? `You pressed “${qualifiedLabel(act)}”${times}.`
      : `The scenario triggered “${qualifiedLabel(act)}”${times}.`
  }
  // A control can imply other settings. Its own is the choice among them, or else the first.
  const names = Object.keys(last.set ?? {})
  const name = names.find((each) => lab.params[each].kind === 'choice') ?? names[0]!
  const param: Param = lab.params[name]
  const ends = uses.filter(
    (index, at) => (acts[uses[at + 1] ?? -1]?.at ?? Infinity) - acts[index]!.at >= DRAG_GAP * speed,
  )
  const values = [params[name] ?? param.default, ...ends.map((index) => acts[index]!.set![name]!)]
  const [from, ...to] = values.slice(-3) as [ParamValue, ParamValue, ParamValue?]
  const verbs = VERBS[isOwn ? 'own' : 'scheduled']
  const verbFor = (before: ParamValue, after: ParamValue): string =>
    param.kind !== 'number' || param.valueNames || before === after
      ? verbs.other
      : after > before
        ? verbs.up
        : verbs.down
  const show = (value: ParamValue): string => formatParamValue(param, value)
  const label = `“${qualifiedLabel(param)}”`
  const change = `${verbFor(from, to[0]) === 'set' ? '' : ` from ${show(from)}`} to ${show(to[0])}`
  const later = to[1] === undefined ? '' : `, and later ${verbFor(to[0], to[1])}${isOwn ? ' it' : ''} to ${show(to[1])}`
  const verb = verbFor(from, to[0])
  return `${isOwn ? `You ${verb} ${label}` : `${label} ${verb}`}${change}${later}.`
}

/** Names the latest message that was hit, and counts the earlier ones. */
function describeInterceptions(attempts: readonly Interception[], isOwn: boolean): string {
  const hits = attempts.filter(({ message }) => message !== undefined)
  const latest = describeInterception(hits.at(-1) ?? attempts.at(-1)!, isOwn)
  return hits.length > 1 ? `${latest} That was the last of ${hits.length} such actions.` : latest
}
