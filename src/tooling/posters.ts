// Prints, as JSON, the posters of the home page and the labs. `pages.mjs` runs it.
import { readFileSync } from 'node:fs'
import { Window } from 'happy-dom'
import { renderPosters } from '../app/shell/poster/prerender/render.tsx'
import { PLAY } from '../contract/play.ts'
import { simulationSetup } from '../scenario/run.ts'
import { presetScenario } from '../scenario/scenario.ts'
import { Simulation } from '../sim/simulation.ts'

const { document, navigator } = new Window()
// Node.js 20 has no `navigator`, and later versions have one that cannot be assigned.
Object.defineProperties(globalThis, { document: { value: document }, navigator: { value: navigator } })

const posters = await renderPosters({
  readDrawings: (name) => JSON.parse(readFileSync(`public/drawings/${name}.json`, 'utf8')),
  startWorld: (lab) => new Simulation(simulationSetup(lab, presetScenario(lab, PLAY))).world,
  styles: readFileSync('src/app/diagram/drawing.css', 'utf8'),
})
console.log(JSON.stringify(posters))
