import { expect, test } from 'vitest'
import type { PrerenderedDrawing } from '../../src/app/diagram/layouts.ts'
import { listDiagramVariants } from '../../src/app/diagram/prerender/variants.ts'
import { getDrawingName, variantKey } from '../../src/app/diagram/source.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { describeStale, readDerivedFile } from '../derived-files.ts'
import { referencePages } from '../labs/reference-pages.ts'

/** Registers the tests that tell a lab's author that its drawings, or its part of a reference page, are stale. */
export function testLabFiles(lab: AnyLab): void {
  for (const diagram of lab.diagrams) {
    const path = `public/drawings/${getDrawingName(lab, diagram)}.json`
    test(`${path} shows the current diagram`, () => {
      const drawings: PrerenderedDrawing[] = JSON.parse(readDerivedFile(path) || '[]')
      const expected = listDiagramVariants(lab, diagram).map((variant) => variantKey(lab, diagram, variant))
      expect([...new Set(drawings.map(({ key }) => key))], describeStale(path, lab.id)).toEqual(expected)
    })
  }

  for (const { path, describeLab } of referencePages) {
    test(`${path} has the current section on ${lab.id}`, async () => {
      const sections = readDerivedFile(path).split(/^(?=## )/m)
      const recorded = sections.find((section) => section.startsWith(`## ${lab.number}. `))
      expect(await describeLab(lab), describeStale(path, lab.id)).toBe(recorded?.trimEnd())
    })
  }
}
