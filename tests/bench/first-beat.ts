import { labIds, loadLab } from '../../src/labs/catalog.ts'
import { listPlayFaults } from '../../src/scenario/play-faults.ts'
import { loadNarrator } from '../../src/worker/beats-loader.ts'
import { Session } from '../../src/worker/session.ts'
import { playParams, playScenario, virtualTime } from '../contract/play-session.ts'

const EXERCISES = 7

/** Prints the worker's time to load, choose and reach the first beat, 30 s of playback after each fault began. */
export async function reportFirstBeat(): Promise<void> {
  for (const id of labIds.slice(0, EXERCISES)) {
    const lab = (await loadLab(id))!
    for (const { key, start } of listPlayFaults(lab, playParams(lab), 1)) {
      const session = new Session([lab], () => 0)
      const position = { time: virtualTime(lab, 34), event: Infinity }
      session.handle({ id: 0, kind: 'open', scenario: playScenario(lab, {}, [4, start]), position })
      const began = performance.now()
      await loadNarrator(id)
      const [first] = session.handle({ id: 1, kind: 'beats' }).incident!.beats
      session.handle({ id: 2, kind: 'go', to: first!.position, budget: Infinity })
      console.log(`${id}, ${key}: ${Math.round(performance.now() - began)} ms`)
    }
  }
}
