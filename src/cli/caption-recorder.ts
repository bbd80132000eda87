import type { RunRequest } from '../api/request.ts'
import type { Millis } from '../base/units.ts'
import { type Caption, isCalm } from '../contract/caption.ts'
import type { AnyRun } from '../experiment/condition.ts'
import { readCaption } from '../explain/caption.ts'

/** A time without a new act, during which the caption kept its kind and tone. */
export interface Span {
  /** Equal for spans of the same kind and tone. The calm tones count as one. */
  readonly condition: string
  /** The number of acts applied before it. */
  readonly acted: number
  readonly from: Millis
  to: Millis
  readonly first: Caption
  readonly samples: { readonly at: Millis; readonly text: string }[]
}

/** The number of evenly spaced samples, which bounds the cost in a long run. */
const SAMPLES = 3600
/** Samples are closer after an act: this share of the time since it. */
const SPACING_AFTER_ACT = 0.05

/** Samples the caption of a lab's run. */
export class CaptionRecorder {
  readonly spans: Span[] = []
  readonly #request: RunRequest

  constructor(request: RunRequest) {
    this.#request = request
  }

  /** Yields the times before the end at which the run must stop, and takes a sample once it has. */
  *stops(run: AnyRun): Iterable<Millis> {
    const { lab, shared } = this.#request
    const { position, scenario } = shared
    const longest = Math.max(lab.sampleInterval, position.time / SAMPLES)
    for (let time = 0; time < position.time; ) {
      yield time
      this.sample(run)
      const sinceAct = time - (scenario.acts[run.acted - 1]?.at ?? 0)
      const step = Math.min(longest, Math.max(lab.sampleInterval, sinceAct * SPACING_AFTER_ACT))
      time = Math.min(time + step, scenario.acts[run.acted]?.at ?? Infinity)
    }
  }

  sample(run: AnyRun): void {
    const { acted, now } = run
    const caption = readCaption(this.#request.lab, run)
    const condition = `${caption.kind}:${isCalm(caption) ? 'calm' : caption.tone}`
    const sample = { at: now, text: caption.text.replaceAll('**', '') }
    const span = this.spans.at(-1)
    if (span) span.to = now
    if (span?.condition === condition && span.acted === acted) span.samples.push(sample)
    else this.spans.push({ condition, acted, from: now, to: now, first: caption, samples: [sample] })
  }
}
