import { renderToStaticMarkup } from 'react-dom/server'
import type { AnyLab } from '../../../../contract/lab.ts'
import { PLAY } from '../../../../contract/play.ts'
import { labIds, loadAllLabs } from '../../../../labs/catalog.ts'
import { presetScenario } from '../../../../scenario/scenario.ts'
import Home from '../../pages/Home.tsx'
import { listDiagramFacts } from './diagram-facts.ts'
import { DIAGRAM_SLOT, PlainPoster, PlayPoster } from './LabPoster.tsx'
import { type DiagramFiles, drawStaticDiagram } from './static-diagram.ts'
import { addGeometry } from './svg-geometry.ts'

const HOME_SLOT = /(?<=<div class="showcase-diagram">)/

interface PosterInputs extends DiagramFiles {
  /** Returns the state in which a lab's Play starts. */
  startWorld(lab: AnyLab): unknown
}

function renderPlay(lab: AnyLab, inputs: PosterInputs): string {
  const diagram = labIds.includes(lab.id) && drawStaticDiagram(lab, presetScenario(lab, PLAY).params, inputs)
  if (!diagram) return ''
  const facts = JSON.stringify(listDiagramFacts(lab, inputs.startWorld(lab))).replaceAll('<', '\\u003c')
  const frame = renderToStaticMarkup(<PlayPoster lab={lab} />).replace(DIAGRAM_SLOT, () => diagram)
  return `${frame}<script type="application/json">${facts}</script>`
}

/** Renders the posters of the home page and of every lab, for `src/tooling/pages.mjs`. */
export async function renderPosters(inputs: PosterInputs) {
  addGeometry()
  const labs = await loadAllLabs()
  const first = labs[0]!
  const diagram = drawStaticDiagram(first, presetScenario(first, undefined).params, inputs)
  return {
    // The page itself is in the document at the same time, and needs its IDs.
    home: renderToStaticMarkup(<Home />)
      .replace(/ (id|aria-labelledby|aria-describedby|data-hint|xmlns)="[^"]*"/g, '')
      .replace(HOME_SLOT, () => diagram),
    labs: labs.map((lab) => ({
      id: lab.id,
      title: lab.title,
      question: lab.question,
      poster: renderToStaticMarkup(<PlainPoster lab={lab} />) + renderPlay(lab, inputs),
    })),
  }
}
