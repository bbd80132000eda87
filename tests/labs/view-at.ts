import { startRun } from '../contract/running.ts'
import { openLink } from '../explain/ask-beats.ts'

/** Returns a function that plays a link's run on to a time, and reads the data of the Overview's picture. */
export async function followPicture<Data>(link: string): Promise<(time: number) => Data> {
  const { lab, scenario } = await openLink(link)
  const run = startRun(lab, scenario)
  return (time) => {
    run.advance({ time, event: Infinity })
    return lab.views!.find(({ first }) => first)!.read(run.world, run.params, run.now) as Data
  }
}
