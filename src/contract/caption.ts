import type { Occurrence } from './run-state.ts'

/** The number of characters that fit in the caption bar. */
export const MAX_CAPTION_LENGTH = 220

/** From least to most severe. `failed` means that most work fails or is late, or that a guarantee is broken. */
const TONES = ['idle', 'fine', 'caution', 'suspect', 'failed'] as const

export type CaptionTone = (typeof TONES)[number]

/**
 * What a sentence is made from. Quantities are numbers, and strings are names. A number that is named like a value of the
 * caption's event, a probe or a parameter must equal it.
 */
export type Figures = Readonly<Record<string, number | string | boolean | undefined>>

/** What is happening at one instant, and the sentence under the diagram that says so. */
export interface Caption {
  /** Identifies the sentence within its lab. Code decides from this, never from `text`. A system has a diagnosis instead. */
  readonly kind?: string
  readonly tone: CaptionTone
  readonly figures?: Figures
  /** The event that it reports or, for a lasting condition, the latest one that shows it. Why explains this event. */
  readonly event?: Occurrence<never> | undefined
  /** It may contain one `**bold**` span. */
  readonly text: string
  /** The text without its note on guessed values, for a page that has a notice of its own. */
  readonly unqualified?: string
  /** It tells how the mechanism responds. The first after an action need not wait until the caption before it is read. */
  readonly isResponse?: boolean
  /** How far lasting trouble has gone, if no total shows that. What happened tells the clause of the largest size. */
  readonly extent?: { readonly size: number; readonly clause: string } | undefined
}

/** Makes the captions of one kind. */
export interface CaptionKind<Given extends Figures> {
  (figures: Given, event?: Occurrence<never>): Caption
  readonly kind: string
}

/**
 * Declares a kind of caption. `write` sees only the figures. It describes a lasting condition in the present tense, and an
 * event in the past tense, which stays true.
 */
export function defineCaption<Given extends Figures>(
  kind: string,
  tone: CaptionTone | ((figures: Given) => CaptionTone),
  write: (figures: Given) => string,
): CaptionKind<Given> {
  const create = (figures: Given, event?: Occurrence<never>): Caption => ({
    kind,
    tone: typeof tone === 'function' ? tone(figures) : tone,
    figures,
    event,
    text: write(figures),
  })
  return Object.assign(create, { kind })
}

/** Declares a kind of caption that tells the mechanism's response, or does so with the figures that `responds` accepts. */
export function defineResponse<Given extends Figures>(
  kind: string,
  tone: CaptionTone | ((figures: Given) => CaptionTone),
  write: (figures: Given) => string,
  responds: (figures: NoInfer<Given>) => boolean = () => true,
): CaptionKind<Given> {
  const createPlain = defineCaption(kind, tone, write)
  const create = (figures: Given, event?: Occurrence<never>): Caption => ({
    ...createPlain(figures, event),
    isResponse: responds(figures),
  })
  return Object.assign(create, { kind })
}

/** Whether a caption reports no trouble. */
export const isCalm = ({ tone }: Pick<Caption, 'tone'>): boolean => tone === 'fine' || tone === 'idle'

/** 0 for a calm caption, 1 for a warning and 2 for a failure. */
export function severityOf(caption: Pick<Caption, 'tone'>): number {
  if (isCalm(caption)) return 0
  return caption.tone === 'failed' ? 2 : 1
}

/** Returns the most severe tone whose condition holds. */
export const selectTone = <Tone extends CaptionTone>(conditions: Readonly<Record<Tone, boolean>>): Tone | 'fine' =>
  TONES.findLast((tone): tone is Tone => conditions[tone as Tone]) ?? 'fine'

/** Returns both sentences as one caption of the kind `first+second`. The more severe one gives the tone and the event. */
export function joinCaptions(first: Caption, second: Caption | undefined): Caption {
  if (!second) return first
  const [main, other] = TONES.indexOf(second.tone) > TONES.indexOf(first.tone) ? [second, first] : [first, second]
  return {
    kind: `${first.kind}+${second.kind}`,
    tone: main.tone,
    figures: { ...first.figures, ...second.figures },
    event: main.event ?? (isCalm(other) ? undefined : other.event),
    text: `${first.text} ${second.text}`,
    ...((first.isResponse || second.isResponse) && { isResponse: true }),
    ...(first.unqualified && { unqualified: `${first.unqualified} ${second.text}` }),
  }
}

/** Whether a caption is of this kind, or joins it with another. */
export const hasKind = (caption: Caption | undefined, kind: string): boolean =>
  caption?.kind?.split('+').includes(kind) === true
