import { loadLabs } from '../../src/labs/catalog.ts'
import { deviate } from '../conclusions/deviations.ts'

/** Prints how deviations from the labs' experiments end, for reading. Each lab's seeds start at `first`. */
export async function reportDeviations(first = 101, count = 100): Promise<void> {
  const labs = await loadLabs()
  for (let index = 0; index < count; index += 1) {
    const lab = labs[index % labs.length]!
    const seed = first + Math.floor(index / labs.length)
    const { story, user } = deviate(lab, seed)
    console.log(
      `${lab.id} ${seed}: ${story.join(' ')}\n  ${user.progress.conclusion ?? `STALLED ${JSON.stringify(user.progress)}`}`,
    )
  }
}
