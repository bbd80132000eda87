// @vitest-environment happy-dom
import mermaid from 'mermaid'
import { expect, test } from 'vitest'
import { listHiddenEdgesAt } from '../../../../../src/app/diagram/hidden-edges.ts'
import { formatEdgeLabels, getDiagramDefinition } from '../../../../../src/app/diagram/source.ts'
import {
  frameToMarkdown,
  frameToMermaid,
  logToCsv,
} from '../../../../../src/app/features/sharing/export/text-formats.ts'
import type { AnyLab } from '../../../../../src/contract/lab.ts'
import { loadLabs } from '../../../../../src/labs/catalog.ts'
import { escapeLabel } from '../../../../../src/machine/mermaid-text.ts'
import { presetScenario } from '../../../../../src/scenario/scenario.ts'
import { Session } from '../../../../../src/worker/session.ts'

const labs = await loadLabs()

function frameAt(lab: AnyLab, time: number) {
  const session = new Session([lab], () => 0)
  session.handle({ kind: 'open', scenario: presetScenario(lab), id: 0 })
  session.handle({ kind: 'go', to: { time, event: Infinity }, budget: 1e9, id: 1 })
  return session.handle({ kind: 'inspect', log: true, id: 2 })
}

test.each(labs)('every diagram of $id exports valid Mermaid with all edge labels', async (lab) => {
  const frame = frameAt(lab, 500)
  for (const diagram of lab.diagrams) {
    const text = frameToMermaid(lab, diagram, frame)
    await expect(mermaid.parse(text), text).resolves.toBeTruthy()
    expect(text).not.toContain('@-->')
    const drawn = getDiagramDefinition(lab, diagram)
    const labels = formatEdgeLabels(lab, diagram, frame.params)
    const omitted = listHiddenEdgesAt(lab, diagram, frame)
    for (const key of drawn.partKeys.filter((part) => !omitted.includes(part))) {
      const label = labels[key] ?? drawn.partText(key).label
      if (label) expect(text).toContain(escapeLabel(label))
    }
  }
})

test('exports include state populations and past actions', () => {
  const lab = labs.find(({ id }) => id === 'health-checks')!
  const frame = frameAt(lab, 9000)
  const markdown = lab.diagrams
    .map((diagram) => frameToMarkdown(lab, frameToMermaid(lab, diagram, frame), frame, 'https://example.org'))
    .join('')
  expect(markdown).toContain('"Ready<br/>9"')
  expect(markdown).toMatch(/Timeline:\n\n- 00:08.000 database down\n$/)
  expect(logToCsv(lab, frame)).toMatch(/\n8000,,act,plain,database down\s+8[\d.]+,\d+,check.fails/)
})

test('a drag is exported with its period, because it reaches its value only at the end', () => {
  const lab = labs.find(({ id }) => id === 'backpressure')!
  const frame = frameAt(lab, 4000)
  const acts = [2, 3].map((slowdown) => ({ at: 1000 * slowdown, set: { slowdown } }))
  const dragged = { ...frame, scenario: { ...frame.scenario, acts } }
  expect(frameToMarkdown(lab, undefined, dragged, 'https://example.org')).toMatch(/- 00:02.000 to 00:03.000 .*3×\n$/)
})
