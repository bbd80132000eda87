import { expect, test } from 'vitest'
import { type PrerenderedDrawing, selectPrerendered } from '../../src/app/diagram/layouts.ts'
import { listSharedDrawings, toSampleSystem } from '../../src/app/diagram/prerender/system.ts'
import { getDrawingName, variantKey } from '../../src/app/diagram/source.ts'
import { loadSystemLab } from '../../src/labs/catalog.ts'
import { describeStale, readDerivedFile } from '../derived-files.ts'

const system = toSampleSystem(await loadSystemLab())

for (const { diagrams: copies, variants } of listSharedDrawings(system)) {
  const path = `public/drawings/${getDrawingName(system, copies[0])}.json`
  test(`${path} shows the current diagram, and serves every copy of its machine`, () => {
    const drawings: PrerenderedDrawing[] = JSON.parse(readDerivedFile(path) || '[]')
    for (const diagram of copies)
      for (const variant of variants) {
        const [drawing] = selectPrerendered(drawings, system, diagram, variant)
        expect(drawing?.key, describeStale(path, 'system')).toBe(variantKey(system, diagram, variant))
      }
  })
}
