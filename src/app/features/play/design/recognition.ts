import { withVersionMarker } from '../../../../contract/design/design-slot.ts'
import { listFencedDiagrams, unwrapDiagram } from '../../../../contract/design/fenced-diagrams.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { MAX_DESIGN_LENGTH } from '../../../../contract/param.ts'

/** A lab, with the diagram of a pasted text of which it recognises most. */
export interface RankedLab {
  readonly lab: AnyLab
  readonly design: string
  readonly score: number
  readonly runs: boolean
  /** False if the diagram, as this lab reads it, only ever makes the default decision. */
  readonly isEffective: boolean
}

/** Every lab reads every diagram, so only this many of a long README are tried. */
const MAX_DIAGRAMS = 8
/** A clear winner has at least this score, which takes two names and a label, and this multiple of the next lab's. */
const MIN_WINNING_SCORE = 5
const MIN_LEAD = 1.5

function listDiagrams(text: string): readonly string[] {
  const fenced = listFencedDiagrams(text).map(({ source }) => source)
  const diagrams = fenced.length > 1 ? fenced : [unwrapDiagram(text)]
  return diagrams
    .map(withVersionMarker)
    .filter(({ length }) => length <= MAX_DESIGN_LENGTH)
    .slice(0, MAX_DIAGRAMS)
}

const byScore = (a: RankedLab, b: RankedLab): number => b.score - a.score

/**
 * Ranks the labs that can run a diagram of the text. If none can, all are ranked, so that an editor shows the error.
 */
export function rankLabs(labs: readonly AnyLab[], text: string): readonly RankedLab[] {
  const diagrams = listDiagrams(text)
  const ranked = labs.flatMap((lab) => {
    const { designSlot } = lab
    if (!designSlot) return []
    const read = diagrams.map((design): RankedLab => {
      const { reading, recognition, runs } = designSlot.selectedBy(design).review(design)
      return { lab, design, score: recognition, runs, isEffective: !reading?.isIneffective }
    })
    return read.toSorted(byScore).slice(0, 1)
  })
  const running = ranked.filter(({ runs }) => runs)
  return (running.length > 0 ? running : ranked).toSorted(byScore)
}

/** Whether the first lab recognises so much more than the second that there is no need to ask. */
export const hasClearWinner = ([first, second]: readonly Pick<RankedLab, 'score'>[]): boolean =>
  first !== undefined && first.score >= Math.max(MIN_WINNING_SCORE, MIN_LEAD * (second?.score ?? 0))
