import { loadExplainer } from '../../src/explain/why-loader.ts'
import { labIds, loadLab } from '../../src/labs/catalog.ts'
import { drawPairs } from '../contract/explaining/pairs.ts'
import { describeVisit } from '../contract/explaining/visit-text.ts'

const CASES = 100
/** The kinds of pair repeat after this many draws. Each lab starts at another, so that all are about as frequent. */
const KINDS = 6

const LEGEND = `Each case is a run of a lab's Play with two drawn actions, after which Why is asked about the caption.
Its link gives the seed and any other settings. "Why" is the answer to judge, and the page lists "What happened" below it.
"Replays" gives totals up to the question, on the same seed. Figures that are zero in all four runs are left out.
"(harm)" marks what callers suffer, and "Event" counts the event that the caption reports.`

/** Prints Why's answers after pairs of actions that are spread evenly over the labs. */
export async function reportWhy(seed: number): Promise<void> {
  if (!Number.isInteger(seed)) throw new Error('--why needs a whole number as its seed')
  await loadExplainer()
  console.log(`${CASES} cases, seed ${seed}\n${LEGEND}`)
  let number = 0
  for (const [index, id] of labIds.toSorted().entries()) {
    const lab = (await loadLab(id))!
    const count = Math.ceil((CASES - index) / labIds.length)
    for (const visit of drawPairs(lab, count + (index % KINDS), seed * CASES + index).slice(-count)) {
      number += 1
      console.log(`\nCase ${number}: ${describeVisit(lab, visit)}`)
    }
  }
}
