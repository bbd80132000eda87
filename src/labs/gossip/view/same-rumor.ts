import type { ComparableFrame } from './data/newest-rumor.ts'
import type { PropagationFrame } from './data/propagation.ts'

/** Returns what a run draws beside another: the rumor that both follow, or else its newest. */
export const selectSameRumor = (frame: ComparableFrame, compared: ComparableFrame | undefined): PropagationFrame =>
  compared && compared.began !== frame.began ? (frame.newest ?? frame) : frame
