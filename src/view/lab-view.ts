import type { ReactNode } from 'react'

type Setting = number | string | boolean

/** Props that the workbench passes to a lab's `View.tsx`. */
export interface LabViewProps {
  /** Key of the view to draw. */
  readonly view: string
  /** The value returned by the view's `read` function. */
  readonly data: unknown
  /** The same view's data for the run that is drawn beside this one, so that both can use one scale. */
  readonly compared?: unknown
  /** The current settings. */
  readonly params: Readonly<Record<string, Setting>>
  /** Virtual milliseconds per wall-clock millisecond. Used to keep animation durations constant at any speed. */
  readonly speed: number
  /** True in a lesson, where the view has about 670 px of width, or 390 px on a phone. Omit legends and pickers. */
  readonly compact?: boolean | undefined
  /** False while playback is paused. */
  readonly playing?: boolean
  /** While the run is paused at a step or a beat: the part that its sentence is about, and a step's actor. */
  readonly moment?: { readonly part?: string | undefined; readonly actor?: string | undefined } | undefined
  /** The node shown in the state strip above the charts, in labs that have one state machine per node. */
  readonly followed?: number | undefined
  readonly onFollow?: (node: number | undefined) => void
  /** What the user has entered in a view that is no part of the run, in the view's own encoding. Links carry it. */
  readonly edits?: string | undefined
  readonly onEdit?: (edits: string | undefined) => void
  readonly onSet: (name: string, value: Setting) => void
  /** Triggers an action now. `numbers` overrides its default arguments. */
  readonly onAct: (name: string, numbers?: Readonly<Record<string, number>>) => void
  /** Explains a transition at an event in the Why panel. Undefined where that panel is unavailable. */
  readonly onWhy?: ((part: string, event: number) => void) | undefined
  /** The live diagram that has the view's key, if there is one. */
  readonly diagram?: ReactNode
  /** Renders one of the lab's sweep heat maps for embedding in the view. */
  readonly map: (name: string) => ReactNode
}
