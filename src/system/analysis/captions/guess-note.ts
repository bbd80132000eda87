import type { Caption } from '../../../contract/lab.ts'
import type { ParamValues } from '../../../contract/param.ts'
import { findGuesses, findMismatches } from '../../format/guesses.ts'
import type { SystemSpec } from '../../format/types.ts'

/** Qualifies the captions that report success while some value is still guessed, and all after a mismatch with traces. */
export function withGuessNote<Run extends { readonly params: ParamValues }>(
  spec: SystemSpec,
  captionOf: (run: Run) => Caption,
): (run: Run) => Caption {
  const guesses = findGuesses(spec)
  const hasMismatch = findMismatches(spec).length > 0
  return (run) => {
    const caption = captionOf(run)
    const isGuessed = guesses.some(({ key, value }) => (run.params[key] ?? value) === value)
    const doubts = [
      isGuessed && caption.tone === 'fine' && 'guessed values',
      hasMismatch && 'a model that did not match its traces',
    ].filter(Boolean)
    if (doubts.length === 0) return caption
    return { ...caption, text: `${caption.text} This rests on ${doubts.join(' and ')}.`, unqualified: caption.text }
  }
}
