import { formatCount, formatDuration, formatNumber, formatPercent, formatTimestamp } from '../../base/units.ts'
import { type CaptionOf, defineCaption, defineResponse, inPast, selectTone } from '../../contract/caption.ts'
import { type Cause, createExplainers } from '../../contract/explanation.ts'
import type { Numbers, RunState } from '../../contract/run-state.ts'
import { CONTROL_PERIOD, recentHistoryRows } from '../../kits/control/loop.ts'
import { partRegistry } from './diagrams/parts.ts'
import { type LoopEvent, type LoopWorld, SETTLING_TOLERANCE } from './model/index.ts'
import { type params, requiredInstances } from './params.ts'
import { observedShortfall } from './probes.ts'
import { PLOTTED_EVALUATIONS } from './view/data.ts'
import { isJittering, isSwinging, MIN_SWING } from './view/swings.ts'

type LoopRunState = RunState<typeof params, LoopWorld>

const { balance, loop: loopEdges } = partRegistry.parts
const { defineEvent, explainCaption } = createExplainers<typeof params, LoopWorld, LoopEvent>()

export const instances = (count: number): string => formatCount(Math.round(count), 'instances')

// The actual instance count is hidden from the user, so the tone must not depend on it.
const observed = defineCaption(
  'observed',
  'idle',
  ({ missed, delay }: Numbers<'missed' | 'delay'>) =>
    `**${instances(Math.abs(missed))} ${Math.round(missed) < 0 ? 'too many' : 'missing'}**, ` +
    `as of ${formatDuration(delay)} ago. Newer data is hidden.`,
)

type Range = Numbers<'needed' | 'lowest' | 'highest'>

const describeRange = ({ lowest, highest }: Range, verb: string): string =>
  `The count **${verb} between ${Math.round(lowest)} and ${instances(highest)}**.`

export const swinging = inPast(
  defineCaption(
    'swinging',
    'failed',
    (range: Range & { readonly isDelayed: boolean }) =>
      describeRange(range, 'swung') + (range.isDelayed ? ' Old metrics caused repeated corrections.' : ''),
  ),
)

export const jittering = inPast(
  defineCaption(
    'jittering',
    ({ lowest, needed }) => (needed - lowest > MIN_SWING ? 'failed' : 'caution'),
    // A swing that is building up outgrows its range while the sentence is being read.
    (range: Range & { readonly isBuilding?: boolean }) =>
      range.isBuilding ? 'The count **swung past its target** in both directions.' : describeRange(range, 'varied'),
  ),
)

/** A small load can go mostly unserved although the count is within the settling tolerance. */
const isShort = (needed: number, ready: number): boolean => needed - ready > Math.min(SETTLING_TOLERANCE, needed / 2)

const adjusting = inPast(
  defineResponse(
    'adjusting',
    ({ needed, ready }) => (isShort(needed, ready) ? 'failed' : 'caution'),
    ({ hasAdded, needed, ready }: Numbers<'needed' | 'ready'> & { readonly hasAdded?: boolean }) => {
      if (isShort(needed, ready))
        return `**Too few** instances were ready${hasAdded ? '. The controller added more' : ', so requests were rejected'}.`
      if (ready - needed > SETTLING_TOLERANCE) return '**Too many** instances were ready, so some were idle.'
      return `The count came **close to its target** of ${instances(needed)}.`
    },
    ({ hasAdded = false, needed, ready }) => hasAdded && isShort(needed, ready),
  ),
)

const settled = defineCaption(
  'settled',
  'fine',
  ({ needed }: Numbers<'needed'>) => `The load needs ${instances(needed)}. The count has **settled** near that.`,
)

export type LoopStatus = CaptionOf<
  typeof observed | typeof swinging | typeof jittering | typeof adjusting | typeof settled
>

/**
 * Whether a correction repeated one which the metrics did not show yet, in the plotted period or the last swing. A
 * swing takes about four times the delay.
 */
export const hasRepeated = ({ now, world: { repeat } }: Pick<LoopRunState, 'now' | 'world'>): boolean =>
  now - repeat.at < Math.max(PLOTTED_EVALUATIONS * CONTROL_PERIOD, 4 * repeat.age)

/** Compares the instance count with the demand. Swings are given as a range, because they outpace the caption. */
export function status({ latest, now, params, world }: LoopRunState): LoopStatus {
  const { ready, state } = world
  if (params.blind)
    return observed({ missed: observedShortfall(world, params), delay: params.delay }, latest(loopEdges.looks))
  const needed = requiredInstances(params, now)
  const miss = latest(balance.lacks, balance.exceeds, balance.overshoots, balance.undershoots)
  const counts = [
    ready,
    ...recentHistoryRows(world.loop, PLOTTED_EVALUATIONS).map((at) => world.loop.history.ready[at]!),
  ]
  const range = { needed, lowest: Math.min(...counts), highest: Math.max(...counts) }
  const plotStart = now - PLOTTED_EVALUATIONS * CONTROL_PERIOD
  const hasSteadyLoad = world.changedAt < plotStart || world.changedAt === 0
  // The end of a slow approach is as small an error, but the count has not left the target again.
  if (hasSteadyLoad && miss && miss.time > plotStart && isJittering(world, needed - ready))
    return jittering(range, miss)
  const addition = world.acted.rule === 'hand' ? undefined : latest(loopEdges.adds)
  const hasAdded = addition !== undefined && miss !== undefined && addition.time >= miss.time
  if (state !== 'enough') {
    const isDelayed = hasRepeated({ now, world })
    if (isSwinging(world)) return swinging({ ...range, isDelayed }, miss)
    // A swing that is building up changes sides faster than a caption for each side could be read.
    const hasBothSides = Math.min(range.highest - needed, needed - range.lowest) > SETTLING_TOLERANCE
    if (hasSteadyLoad && isDelayed && hasBothSides) return jittering({ ...range, isBuilding: true }, miss)
    // The response is another sentence, with a reading time of its own.
    return { ...adjusting({ hasAdded, needed, ready }, miss), variant: hasAdded ? 'added' : undefined }
  }
  if (isShort(needed, ready) || ready - needed > SETTLING_TOLERANCE) return adjusting({ needed, ready })
  // Only a cooldown waits, so a wait as the event would credit it with any calm.
  return settled({ needed }, latest(loopEdges.lacks, loopEdges.exceeds, loopEdges.fits))
}

/** Names the part of the last evaluation's control law that can carry the count past the demand. */
function blameController({ world: { acted } }: LoopRunState): Cause<typeof params> | undefined {
  const { gain, rule } = acted
  if (rule === 'thresholds')
    return {
      blames: [{ setting: 'rule', harmless: 'share' }],
      text: 'The controller moves in fixed steps outside its dead band, whatever the size of the error.',
    }
  if (rule === 'hand' || gain <= 1) return undefined
  return {
    blames: [{ setting: 'gain', harmless: 0.5 }],
    text: `Each correction is ${formatNumber(gain)} times the error, so it goes past the target.`,
  }
}

/** Blames the integral gain together with the delay, because they cause swings that neither causes alone. */
function blameIntegral({
  params: { delay, integralTime },
  world: { acted },
}: LoopRunState): Cause<typeof params> | undefined {
  if (acted.rule !== 'sum' && acted.rule !== 'trend') return undefined
  return {
    blames: [{ setting: 'rule', harmless: 'share' }],
    text:
      `The integral term, with an “Integral time” of ${formatCount(integralTime, 'evaluations')}, ` +
      'keeps correcting for past errors' +
      `${delay > 0 ? `, which it sees ${formatDuration(delay)} late` : ''}.`,
  }
}

/** Lists what the model recorded as moving the count away from the demand, or as keeping it there. */
function listCauses(run: LoopRunState): readonly (Cause<typeof params> | undefined)[] {
  const { now, params: values, world } = run
  const { repeat, changedAt, lost, ready } = world
  return [
    ready >= values.most && requiredInstances(values, now) > values.most
      ? { blames: [{ setting: 'most', harmless: 200 }], text: `The count stopped at its maximum of ${values.most}.` }
      : undefined,
    blameIntegral(run),
    hasRepeated(run)
      ? {
          blames: [{ setting: 'delay', harmless: 0 }],
          text:
            // The last age on a slider's way back is not the one that did the harm.
            `Metrics were ${values.delay > 0 ? `${formatDuration(repeat.age)} old` : 'out of date'}, ` +
            'so the controller reacted late, and corrected again before it saw the last result.',
        }
      : undefined,
    blameController(run),
    lost > 0
      ? { blames: [{ setting: 'lost', harmless: 0 }], text: `Failures have removed ${instances(lost)} so far.` }
      : undefined,
    values.moves && changedAt > 0
      ? {
          blames: [{ setting: 'moves', harmless: false }],
          text: `The load last changed at ${formatTimestamp(changedAt)}.`,
        }
      : undefined,
  ]
}

/** Gives the last evaluation's input and output. */
function describeEvaluation({ params: { most }, world: { acted, ready } }: LoopRunState): string {
  const { error, gain, order, rule, waited } = acted
  if (rule === 'hand') return 'The count follows only manual adjustments.'
  const size = (count: number): string =>
    Math.abs(count) < 1 ? 'less than one instance' : formatCount(Math.round(Math.abs(count) * 10) / 10, 'instances')
  const seen = `The controller last saw ${size(error)} ${error < 0 ? 'too many' : 'missing'}`
  if (order === 0 && ready === (error < 0 ? 0 : most))
    return `${seen}, but the count was already at ${ready}, its limit.`
  if (Math.abs(order) < 0.05) return `${seen}, and ${waited ? 'waited for its cooldown' : 'changed nothing'}.`
  return (
    `${seen}, and ${order > 0 ? 'added' : 'removed'} ` +
    `${size(order)}${rule === 'share' ? ` at a gain of ${formatPercent(gain)}` : ''}.`
  )
}

const describeCount = ({ now, params: values, world }: LoopRunState): string =>
  `The service now has ${instances(world.ready)}, and the load needs ${Math.round(requiredInstances(values, now))}.`

/** Says what the selected mitigation does, if one applies. */
function describeCure({ params: { averaged, cure, rule, wait } }: LoopRunState): string | undefined {
  if (rule === 'hand') return undefined
  if (cure === 'waits') return `The cooldown gives each adjustment ${formatDuration(wait)} to show in the metrics.`
  if (cure === 'remembers')
    return 'Delay compensation counts the adjustments that the metrics do not show yet, so none is repeated.'
  if (cure === 'none' || averaged === 1) return undefined
  return `The controller acts on the mean of ${averaged} errors, which smooths noise but adds delay.`
}

/** A low gain can settle the count by itself, so it is told beside the mitigation. */
function describeDamping(run: LoopRunState): string | undefined {
  const { gain, rule } = run.params
  const cure = describeCure(run)
  if (!cure || rule !== 'share' || gain >= 0.5) return cure
  return `${cure.slice(0, -1)}, and a “Gain” of only ${formatPercent(gain)} damps the swings.`
}

const NOISE: Cause<typeof params> = {
  blames: [{ setting: 'noise', harmless: 0 }],
  text: 'The controller corrects for the noise in its measurement of the demand.',
}

export const explanations = [
  explainCaption(observed, (_, { present }) => ({ rule: describeEvaluation(present) })),
  explainCaption(settled, (_, { present }) => ({
    rule: describeDamping(present) ?? describeEvaluation(present),
    present: describeDamping(present),
  })),
  explainCaption(swinging, (_, { present }) => ({
    causes: listCauses(present),
    rule: describeCure(present) ?? describeCount(present),
    harmReason: 'The count swung around its target.',
  })),
  explainCaption(jittering, (_, { present }) => ({
    causes: [...listCauses(present), NOISE],
    rule: describeCure(present) ?? describeEvaluation(present),
  })),
  explainCaption(adjusting, (_, { present }) => ({ causes: listCauses(present), rule: describeEvaluation(present) })),
  defineEvent(
    [balance.lacks, balance.exceeds, balance.overshoots, balance.undershoots, balance.settles, balance.calms],
    {
      reasoning({ part }, context) {
        if (context.params.blind || part === balance.settles || part === balance.calms) return undefined
        const hasMoved = context.present.world.state !== context.world.state && !context.present.params.blind
        return { causes: listCauses(context), present: hasMoved ? describeCount(context.present) : undefined }
      },
      evidence(_, { params: { blind }, world: { loop } }) {
        const { event, needed, ordered, ready } = loop.history
        const items = recentHistoryRows(loop, 10).map((at) => {
          const order = Math.round(ordered[at]! * 10) / 10
          const tone = selectTone({ failed: needed[at]! - ready[at]! > 1, caution: ready[at]! - needed[at]! > 1 })
          return { label: `${order > 0 ? '+' : ''}${formatNumber(order)}`, tone, event: event[at]! } as const
        })
        return blind
          ? undefined
          : { title: 'Recent adjustments, colored by whether capacity was too low or too high.', items }
      },
    },
  ),
]
