import type { Tone } from '../../machine/part.ts'
import { ToneShape } from '../ToneShape.tsx'
import './lanes.css'

/** A call on its way, or an answer on its way back. */
export interface Sign {
  readonly key: string | number
  /** Where it is on its lane, from 0 at the left to 1. */
  readonly at: number
  /** The tone of an answer; a call has none. */
  readonly tone?: Tone | undefined
}

/** Calls as discs of ink, answers with the shape of their state. */
export function Signs({ signs }: { readonly signs: readonly Sign[] }) {
  return signs.map(({ at, key, tone }) => (
    <i key={key} className="sign" style={{ insetInlineStart: `${(at * 100).toFixed(2)}%` }}>
      {tone && <ToneShape tone={tone} />}
    </i>
  ))
}

/** Marks a leader, beside the word that says so. */
export const Crown = () => (
  <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
    <path d="M2 12 1 4l3.5 2.5L7 2l2.5 4.5L13 4l-1 8Z" fill="currentColor" />
  </svg>
)
