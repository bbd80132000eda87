import type { ParamValues } from '../../contract/param.ts'
import type { DiagramDefinition } from '../../machine/mermaid.ts'
import type { Frame } from '../../worker/protocol.ts'

/** What the diagram should emphasise while the guide or the walkthrough has paused the run to explain an event. */
export interface Subject {
  /** The key of the transition that the explanation names, if any. */
  readonly key: string | undefined
}

/** The fields of a worker frame that a diagram reads. */
export type DiagramFrame = Pick<
  Frame,
  'position' | 'params' | 'counts' | 'lastTime' | 'lastEvent' | 'highlight' | 'step'
> &
  Partial<Pick<Frame, 'sources' | 'speed' | 'traffic'>>

/** UI state that affects a diagram. Transition keys omit the `diagram.` prefix. */
export interface LiveDiagramSettings {
  /** The diagram's key in `Frame.highlight`. */
  readonly diagram: string
  readonly playing: boolean
  readonly speed: number
  readonly showCounts: boolean
  readonly atCursor: readonly string[]
  readonly breakpoints: readonly string[]
  readonly stopped: string | undefined
  readonly pinned: string | undefined
  /** The state or transition that the learner points at in a lesson's text. */
  readonly featured: string | undefined
  /** What to emphasise while the guide or the walkthrough has paused the run to explain an event. */
  readonly subject?: Subject | undefined
  /** The transitions that the user's own request has taken. */
  readonly tracked: readonly string[]
  readonly trackedStates?: readonly string[] | undefined
}

export interface LiveDiagramOptions {
  readonly definition: DiagramDefinition
  /** Index of the diagram's first transition in the lab-wide arrays, such as `Frame.counts`. */
  readonly offset: number
  readonly labels: (params: ParamValues) => Readonly<Record<string, string>>
  /** Receives a text description of the current state, for screen readers. */
  readonly summary: HTMLElement
  readonly prefersReducedMotion: () => boolean
}
