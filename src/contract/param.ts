import { blankProse, listFencedDiagrams, withoutCodeBlocks } from './design/fenced-diagrams.ts'
import { type Ranged, roundToValid, snap, validRange } from './range.ts'
import { parseTrace, serializeTrace } from './trace.ts'

/** The settings group that a parameter belongs to. */
export type Group = 'load' | 'mechanism' | 'faults'

/** Assigns a declaration to one component of a derived lab. */
export interface Scoped {
  /** A service (`orders`), a call (`web.calls.orders`) or `traffic`. Absent for the whole system. */
  readonly scope?: string
  /** The scope as the graph shows it: "Order API", "web → Order API" or "Clients". */
  readonly scopeTitle?: string
}

interface Common extends Scoped {
  readonly group: Group
  readonly label: string
  /** Explains the parameter, including its unit and the real system's configuration key. */
  readonly help: string
  /** Marks an advanced setting. */
  readonly advanced?: boolean
  /** Changing the value restarts the run with the same seed, for example because it resizes the state. */
  readonly restarts?: boolean
  /** The value only selects what is observed. Changing it replays the run to the current position. */
  readonly replays?: boolean
  /** The value selects what is shown, so the parameters that it hides still affect the run. */
  readonly selectsView?: boolean
  /** Controls visibility. A hidden parameter keeps its value. */
  readonly shownWhen?: (params: ParamValues) => boolean
  /** Says why a visible parameter has no effect with these values, and what to change instead. */
  readonly whyIneffective?: (params: ParamValues) => string | undefined
}

/** `min`, `max` and `step` describe only the slider. See `validRange` for the values that are accepted. */
export interface NumberParam extends Common, Ranged {
  readonly kind: 'number'
  readonly default: number
  /** Uses a logarithmic slider. A minimum of 0 becomes a separate leftmost position. */
  readonly scale?: 'log'
  /** Values at which the slider stops besides the round ones. */
  readonly stops?: readonly number[]
  /** The unit of a rate whose label names it, such as “Crashes per hour”. Typed rates are converted to it. */
  readonly rateUnit?: '/min' | '/h'
  /** Words for the values that switch a limit off, such as `{ 0: 'None' }`. They are displayed and can be typed. */
  readonly valueNames?: Readonly<Record<number, string>>
  /** Set if 0 lifts the limit, as a timeout of None does. The slider then has it beyond its highest value. */
  readonly isZeroUnlimited?: true
  /**
   * Tighter bounds that depend on parameters declared earlier, such as a renew deadline below the lease duration.
   * Values outside them are clamped.
   */
  readonly within?: (params: ParamValues) => { readonly min?: number; readonly max?: number }
  /**
   * Returns other settings that change with this one, such as the quorum when the cluster size changes. `others` are
   * changed at the same time.
   */
  readonly impliedParams?: (value: number, before: ParamValues, others?: ParamValues) => ParamValues
}

/** A numeric act argument. `within` restricts only the page's form; links may use the full range. */
export interface Argument extends NumberParam {
  /** Display name for a value that is an identifier rather than a quantity: "orders-2", "the leader". */
  readonly nameOf?: (value: number) => string
  /** Input type: a menu, a switch for 0 and 1, or one checkbox per bit. Defaults to a number field. */
  readonly as?: 'menu' | 'switch' | 'bits'
}

export interface Option {
  readonly label: string
  readonly help: string
  readonly tone?: 'fine' | 'caution' | 'failed'
  /** How the model's timing differs from the real system that the option stands for. Shown while it is selected. */
  readonly timingDifference?: string
  /**
   * Settings applied when the option is selected, such as a library's defaults. The user can choose to keep their own
   * values.
   */
  readonly impliedParams?: ParamValues
}

export interface ChoiceParam<Key extends string = string> extends Common {
  readonly kind: 'choice'
  readonly options: Readonly<Record<Key, Option>>
  readonly default: Key
  /** Segmented buttons (few, short) or a menu. */
  readonly as?: 'segments' | 'menu'
  /**
   * The model never reads this choice: an option only stands for its implied settings. The CLI and hand-written
   * scenarios therefore apply them too.
   */
  readonly shorthand?: boolean
  /**
   * A plural noun, such as "periods", for the settings that choosing an option also sets. Give it if those are only
   * some of the option's settings.
   */
  readonly impliedNoun?: string
  /** Adapts an option's implied settings to the current ones, such as a quorum to the cluster size. */
  readonly adaptImpliedParams?: (impliedParams: ParamValues, params: ParamValues) => ParamValues
}

export interface SwitchParam extends Common {
  readonly kind: 'switch'
  readonly default: boolean
  /** Settings that change whenever this one is set to false, even if it was false already. */
  readonly impliedWhenOff?: ParamValues
  /** Timeline markers for a switch whose label reads badly before “on” or “off”. */
  readonly markers?: { readonly on: string; readonly off: string }
}

/** An imported load trace in the text format of `parseTrace`. */
export interface TraceParam extends Common {
  readonly kind: 'trace'
  readonly default: string
}

/** A user's state machine as Mermaid source (see `design-slot.ts`). */
export interface DesignParam extends Common {
  readonly kind: 'design'
  readonly default: string
}

/** Maximum length of a design's source, in characters. */
export const MAX_DESIGN_LENGTH = 4000
/** Maximum length of a design that is TypeScript, in characters. */
export const MAX_CODE_LENGTH = 20_000

/**
 * Whether a design is TypeScript rather than Mermaid: it starts with a comment or a declaration, or exports a class.
 * Markdown may quote such a class.
 */
export const isCode = (design: string): boolean =>
  /^\s*(\/[/*]|(export|import|class|interface|type|const|let|function) [\w{*])/.test(design) ||
  (withoutCodeBlocks(design).includes('\nexport class ') && listFencedDiagrams(design).length === 0)

/** Returns the maximum length of a design of this kind. */
export const maxLengthOf = (design: string): number => (isCode(design) ? MAX_CODE_LENGTH : MAX_DESIGN_LENGTH)

/** If a Markdown design exceeds the length limit, removes its prose, because only its diagrams affect the run. */
export const shortenDesign = (design: string): string =>
  design.length <= MAX_DESIGN_LENGTH || isCode(design) ? design : blankProse(design)

/** Returns any source as a design that `isCode` accepts, with the same line numbers. */
export const asCode = (source: string): string => (isCode(source) ? source : `/**/${source}`)

/** The text from which a lab is derived (see `derive.ts`). It has no control. */
export interface SpecParam extends Common {
  readonly kind: 'spec'
  readonly default: string
}

/** Maximum length of a specification, in characters. Compressed, it fits in a link. */
export const MAX_SPEC_LENGTH = 300_000

export type Param = NumberParam | ChoiceParam | SwitchParam | TraceParam | SpecParam
/** What a scenario can set: a parameter with a control, or a design. */
export type Setting = Param | DesignParam
export type ParamValue = number | string | boolean
/** Parameter values by key, for code that does not know a lab's declarations. */
export type ParamValues = Readonly<Record<string, ParamValue>>
export type Params = Readonly<Record<string, Param>>

/** The type of one parameter's value. It distributes over a union, so that of any parameter is `ParamValue`. */
type ValueOf<T extends Param> = T extends { readonly kind: 'number' }
  ? number
  : T extends { readonly kind: 'switch' }
    ? boolean
    : T extends { readonly options: infer O }
      ? keyof O & string
      : string

/** The typed parameter values that a model reads. */
export type Values<P extends Params> = { readonly [K in keyof P]: ValueOf<P[K]> }

/** Declares parameters while preserving their inferred types. Throws if a default is invalid. */
export function defineParams<const P extends Params>(params: P): P {
  const check = (name: string, value: ParamValue, what: string): void => {
    const param = params[name]
    if (param === undefined || validValue(param, value) !== value) {
      throw new Error(`The default of ${name}${what} is invalid: ${value}`)
    }
  }
  for (const [name, param] of Object.entries(params)) {
    check(name, param.default, '')
    if (param.kind !== 'choice') continue
    for (const [option, { impliedParams = {} }] of Object.entries(param.options)) {
      for (const [other, value] of Object.entries(impliedParams)) check(other, value, ` with ${option}`)
    }
  }
  const defaultValue = defaults(params)
  if (applyDependentBounds(params, defaultValue) !== defaultValue)
    throw new Error('The default values violate each other’s bounds')
  return params
}

/** Returns a parameter change together with the changes that it implies. */
export function withImpliedChanges(
  params: Params,
  name: string,
  value: ParamValue,
  before: ParamValues,
  others?: ParamValues,
): ParamValues {
  const param = params[name]
  if (param?.kind === 'switch' && value === false) return { [name]: value, ...param.impliedWhenOff }
  return { [name]: value, ...(param?.kind === 'number' && param.impliedParams?.(Number(value), before, others)) }
}

/** Returns the settings that an option implies, adapted to the current settings. */
export function paramsImpliedBy(
  { adaptImpliedParams, options }: ChoiceParam,
  option: string,
  params: ParamValues,
): ParamValues {
  const impliedParams = options[option]?.impliedParams ?? {}
  return { ...impliedParams, ...adaptImpliedParams?.(impliedParams, params) }
}

export function defaults<P extends Params>(params: P): Values<P> {
  return Object.fromEntries(Object.entries(params).map(([name, param]) => [name, param.default])) as Values<P>
}

/**
 * Returns the nearest valid value. Returns undefined for a wrong type, a number outside the valid range, an unknown
 * option or a malformed trace.
 */
export function validValue(param: Setting, value: unknown): ParamValue | undefined {
  if (param.kind === 'design') {
    const design = typeof value === 'string' ? shortenDesign(value) : undefined
    return design !== undefined && design.length <= maxLengthOf(design) ? design : undefined
  }
  if (param.kind === 'spec') return typeof value === 'string' && value.length <= MAX_SPEC_LENGTH ? value : undefined
  if (param.kind === 'switch') return typeof value === 'boolean' ? value : undefined
  if (param.kind === 'choice') {
    return typeof value === 'string' && Object.hasOwn(param.options, value) ? value : undefined
  }
  if (param.kind === 'trace') {
    const trace = typeof value === 'string' ? parseTrace(value) : undefined
    return trace && serializeTrace(trace)
  }
  if (typeof value !== 'number' || !Number.isFinite(value)) return undefined
  return roundToValid(param, value)
}

/** Returns the parameter with its slider and its valid range narrowed by the current values of other parameters. */
export function withDependentBounds(param: NumberParam, params: ParamValues): NumberParam {
  if (param.within === undefined) return param
  const valid = validRange(param)
  const { min = valid.min, max = valid.max } = param.within(params)
  const inward = (bound: number, round: (value: number) => number): number => {
    const limited = Math.min(valid.max, Math.max(valid.min, bound))
    return roundToValid(param, limited) === limited ? limited : snap(limited, 0, valid.step, round)
  }
  const limits = { min: inward(min, Math.ceil), max: inward(max, Math.floor), step: valid.step }
  if (limits.min === valid.min && limits.max === valid.max) return param
  return {
    ...param,
    min: roundToGrid(param, snap(min, param.min, param.step, Math.ceil)),
    max: roundToGrid(param, snap(max, param.min, param.step, Math.floor)),
    limits: { ...limits, reason: 'other settings limit it' },
  }
}

/** Rounding a bound is slow, and cannot matter to a value on the slider that is a whole step away from it. */
const isClearOfBounds = (param: NumberParam, value: number, { min = -Infinity, max = Infinity }): boolean =>
  value >= Math.max(param.min, min + param.step) && value <= Math.min(param.max, max - param.step)

/** Moves each number into the bounds that other parameters impose. Returns the same object if nothing changes. */
export function applyDependentBounds<V extends ParamValues>(params: Params, values: V): V {
  let settled: ParamValues = values
  for (const [name, param] of Object.entries(params)) {
    if (param.kind !== 'number' || param.within === undefined) continue
    const value = settled[name] as number
    if (isClearOfBounds(param, value, param.within(settled))) continue
    const narrowed = withDependentBounds(param, settled)
    const { min, max } = validRange(narrowed)
    if (!(value < min || value > max)) continue
    // A slider step is preferred, so that a dependent value stays a round number.
    const bound = value < min ? min : Math.max(min, max)
    const step = value < min ? narrowed.min : narrowed.max
    const fitted = step >= min && step <= max && Math.abs(step - bound) < param.step ? step : bound
    if (fitted !== value) settled = { ...settled, [name]: fitted }
  }
  return settled as V
}

/** Returns the nearest value on the slider. It clamps, so use it only for generated values, never for a user's. */
export function roundToGrid({ min, max, step }: NumberParam, value: number): number {
  return Math.min(max, snap(Math.min(max, Math.max(min, value)), min, step))
}

type ParamOfKind<Kind extends Param['kind']> = Extract<Param, { readonly kind: Kind }>

/**
 * Returns the declaration of a lab's parameter. Throws if there is none of that name, or if it is of another `kind`.
 */
export function getParam<Kind extends Param['kind'] = Param['kind']>(
  lab: { readonly params: Params },
  name: string,
  kind?: Kind,
): ParamOfKind<Kind> {
  const param = lab.params[name]
  if (param === undefined) throw new Error(`The lab has no parameter “${name}”.`)
  if (kind !== undefined && param.kind !== kind) throw new Error(`The parameter “${name}” is not a ${kind}.`)
  return param as ParamOfKind<Kind>
}

/** Whether other settings narrow the values of this one. */
export const hasDependentBounds = (param: Param): boolean => param.kind === 'number' && param.within !== undefined
