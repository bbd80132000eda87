import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { nodeStatuses, type PropagationFrame } from '../../../src/labs/gossip/view/data/propagation.ts'
import { NodeLegend } from '../../../src/labs/gossip/view/Legend.tsx'

const frame = {
  counts: nodeStatuses.map(() => 1),
  flags: new Uint8Array(100),
  rumor: 1,
  suspected: 0,
  condemned: 0,
  slow: 0,
}

function listShapes(asPixels: boolean): readonly string[] {
  const html = renderToStaticMarkup(<NodeLegend frame={frame as unknown as PropagationFrame} asPixels={asPixels} />)
  const [states = ''] = html.split('gossip-source')
  return [...new Set(states.match(/(?<=<)(rect|circle|path)/g))]
}

test('the legend shows only squares when the nodes are drawn as squares', () => {
  expect(listShapes(false)).toEqual(['circle', 'path', 'rect'])
  expect(listShapes(true)).toEqual(['rect'])
})
