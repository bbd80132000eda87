// @vitest-environment happy-dom

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import mermaid from 'mermaid'
import { expect, onTestFinished, test } from 'vitest'
import { simulate } from '../../src/cli/sim-run.ts'
import { toMermaid } from '../../src/machine/mermaid.ts'
import { parseScenarioFile, serializeScenarioFile } from '../../src/scenario/sharing/file.ts'
import { loadLabsWithTools } from '../labs/with-tools.ts'
import { designed, exerciseOf } from './running.ts'

const labs = (await loadLabsWithTools()).filter(({ designSlot }) => designSlot)
const breaker = labs[0]!
const { solution } = breaker.designSlot!.tasks[0]!

const designSlots = labs.flatMap(({ designSlot }) => designSlot!.all())

test.each(designSlots)(
  'the examples of $title are valid Mermaid as written, as exported and as drawn',
  async (designSlot) => {
    for (const text of [designSlot.empty, designSlot.reference, ...designSlot.tasks.map((task) => task.solution)]) {
      const { partRegistry, loadTools } = designSlot.install(text)
      const { exporters } = await loadTools()
      for (const source of [text, exporters[0]!.text({}), toMermaid(partRegistry.diagrams.design).text]) {
        await expect(mermaid.parse(source), source).resolves.toBeTruthy()
      }
    }
  },
)

test('the sample flowcharts render as valid Mermaid', async () => {
  const flows = labs
    .filter(({ number }) => number <= 7)
    .flatMap((lab) =>
      [1, 2, 3].map((number) => lab.designSlot!.install(exerciseOf(lab, number)).partRegistry.diagrams.design),
    )
    .filter((diagram) => diagram?.kind === 'flow')
  expect(flows).toHaveLength(10)
  for (const flow of flows) await expect(mermaid.parse(toMermaid(flow).text)).resolves.toBeTruthy()
})

test('the export keeps the name of a state that has rules', async () => {
  expect((await breaker.designSlot!.install(solution).loadTools()).exporters[0]!.text({})).toContain(
    'stateDiagram-v2\n  state "Open" as Open\n',
  )
})

test('a file carries a design', () => {
  const shared = { scenario: designed(breaker, solution), breakpoints: ['design.arrow1'] }
  expect(parseScenarioFile(serializeScenarioFile(shared), labs)).toMatchObject({ shared, errors: [] })
})

test('the CLI runs a design, reports ignored lines and rejects a design with errors', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'setpoint-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const run = (text: string) => {
    writeFileSync(join(folder, 'mine.mmd'), text)
    return simulate(['--lab', breaker.id, '--design', join(folder, 'mine.mmd'), '--json'], labs)
  }
  expect(JSON.parse((await run(solution)).stdout)).toMatchObject({ parts: { 'design.arrow1': 1, 'beside.differs': 1 } })
  expect((await run(`${solution}\nOpen --> Closed : after 5`)).stderr).toContain('Line 5 of the design is ignored.')
  expect(await run('A -> B')).toMatchObject({ stdout: '', stderr: expect.stringContaining('the design cannot run') })
})

test.each(['[[fork]]', '[[choice]]', 'direction TB'])(
  'Mermaid does not interpret the label “%s” as syntax',
  async (label) => {
    const { partRegistry } = breaker.designSlot!.install(`[*] --> X\nstate "${label}" as X\nX --> Y : ${label}`)
    const { text } = toMermaid(partRegistry.diagrams.design)
    await expect(mermaid.parse(text)).resolves.toBeTruthy()
    expect(text.split('\n').filter((line) => line.trim() !== label && line.includes(label))).toEqual([])
  },
)

test.each([
  [
    'circuit-breaker',
    'breaker',
    ['Last N calls', 'Calls needed', 'Failures to open', 'Recovery timeout', 'Probes permitted', 'Probes to close'],
  ],
  ['rate-limiting', 'limiter', ['Cost of a call', 'Bucket capacity', 'Refill rate', 'Limit', 'Window']],
  ['distributed-lock', 'client', ['TTL', 'Heartbeat every']],
  ['backpressure', 'queue', ['High mark', 'Low mark']],
  [
    'autoscaling',
    'autoscaler',
    [
      'Add above',
      'Remove below',
      'Add at once',
      'Remove at once',
      'Cooldown after adding',
      'Cooldown after removing',
      'Minimum',
      'Maximum',
    ],
  ],
  ['gossip', 'detector', ['Probe interval', 'Suspicion multiplier']],
  ['health-checks', 'check', ['Failures to take out', 'Successes to let in']],
  ['deployment-controller', 'controller', ['Error limit', 'Bad checks allowed']],
])('designs for %s can still use released slider labels', (id, slot, labels) => {
  const { review } = labs.find((lab) => lab.id === id)!.designSlot!
  for (const label of labels) {
    expect(review(`%% seat: ${slot}\n[*] --> A : / n = ${label}`).diagnostics, label).toEqual([])
  }
})
