import type { Params, Values } from './param.ts'
import { PLAY } from './play.ts'

/**
 * Makes a preset the example of a tab whose subject Play's run cannot show. Like Play, it schedules no act and never
 * pauses. It shows the subject after one press of its `fault` button, which its `watch` names.
 */
export interface ViewExample<P extends Params = Params> {
  /** The key of the diagram or view. */
  readonly view: string
  /** The question to show instead of the lab's own while this example is open. */
  readonly question: string
  /** Replace the lab's load and fault sliders, and its main settings. */
  readonly loadAndFaultSliders?: readonly (keyof P & string)[]
  readonly settings?: readonly (keyof P & string)[]
  /** Whether the user's run with these settings already shows what the view is about, so the example need not open. */
  isShownBy?(params: Values<P>): boolean
  /** Set if the view has nothing to show for the user's run in Play until the user has caused the example's fault. */
  readonly needsFault?: true
}

type HasPresets = { readonly presets: readonly { readonly key: string; readonly example?: ViewExample }[] }

/** Returns what a preset declares as an example, if it is one. */
export const exampleOf = (lab: HasPresets | undefined, preset: string | undefined): ViewExample | undefined =>
  lab?.presets.find(({ key }) => key === preset)?.example

/** Returns the key of the preset that is a view's example. */
export const findExamplePreset = (lab: HasPresets, view: string): string | undefined =>
  lab.presets.find(({ example }) => example?.view === view)?.key

/** Whether a preset leaves the faults to the user, as Play and the examples do. Any other is guided. */
export const isFreePlay = (lab: HasPresets | undefined, preset: string | undefined): boolean =>
  preset === PLAY || exampleOf(lab, preset) !== undefined
