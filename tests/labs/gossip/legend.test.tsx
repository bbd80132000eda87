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

/** Returns each kind of outline in the legend, as the commands of its path. */
function listShapes(asSquares: boolean): readonly string[] {
  const html = renderToStaticMarkup(<NodeLegend frame={frame as unknown as PropagationFrame} asSquares={asSquares} />)
  const [states = ''] = html.split('gossip-source')
  return [...new Set(states.match(/(?<= d=")[^"]+/g)?.map((path) => path.replace(/[^a-z]/g, '')))]
}

test('the legend shows only squares when the nodes are drawn as squares', () => {
  expect(listShapes(false)).toEqual(['maa', 'mlhz', 'mlllz', 'mhvhz'])
  expect(listShapes(true)).toEqual(['mhvhz'])
})
