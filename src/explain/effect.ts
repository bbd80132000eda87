import type { Millis } from '../base/units.ts'
import { type Caption, hasKind, severityOf } from '../contract/caption.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Budget } from '../sim/budget.ts'
import type { Position } from '../sim/model.ts'
import type { Simulation } from '../sim/simulation.ts'
import { readCaption } from './caption.ts'

type AnySimulation = Simulation<unknown, unknown, unknown>

/** What is to be explained: an occurrence of a part, a caption, or both. */
export interface Effect {
  /** Where the caption was read or, without one, where the part occurred. */
  readonly position: Position
  readonly part: number | undefined
  readonly caption: Caption | undefined
}

/** How much of an effect a run has shown by one time. Both amounts are cumulative. */
export interface EffectSample {
  readonly time: Millis
  /** The number of samples with the effect's caption. */
  readonly captions: number
  readonly parts: number
}

/** One kind can report both health and trouble, so a caption also has to be at least as severe. */
const isSameCondition = (caption: Caption, other: Caption): boolean =>
  caption.kind?.split('+').every((kind) => hasKind(other, kind)) === true && severityOf(other) >= severityOf(caption)

/** Advances a run through some times, and measures an effect at each. It ends early at `lastEvent`. */
export function* sampleEffect(
  lab: AnyLab,
  run: AnySimulation,
  { caption, part }: Effect,
  times: readonly Millis[],
  lastEvent: number,
  budget: Budget,
): Generator<number, readonly EffectSample[]> {
  const samples: EffectSample[] = []
  let captions = 0
  for (const time of times) {
    if (time < run.now) continue
    while (run.advance({ time, event: lastEvent }, budget) === 'behind') yield 0
    if (run.now < time) break
    if (caption && isSameCondition(caption, readCaption(lab, run))) captions += 1
    samples.push({ time, captions, parts: part === undefined ? 0 : run.tally.counts[part]! })
  }
  return samples
}
