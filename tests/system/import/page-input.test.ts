import { expect, test } from 'vitest'
import { callsOf } from '../../../src/system/format/operations.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { nameAfterFiles } from '../../../src/system/import/file-names.ts'
import { type ReadResult, readInput } from '../../../src/system/import/read-input.ts'
import { buildSystem, importSystem } from '../../../src/system/import/system.ts'
import type { ImportChoices } from '../../../src/system/import/write/index.ts'
import { traceShop } from './shop-traces.ts'

type Files = ReturnType<typeof traceShop>

async function read(files: Files): Promise<ReadResult> {
  let result: ReadResult | undefined
  const request = {
    files: files.map(({ name, text }) => new File([text], name)),
    text: '',
    keepPaths: false,
    samplingRate: undefined,
  }
  await readInput(
    request,
    (bytes) => new TextDecoder().decode(bytes),
    (response) => {
      if ('read' in response) result = response.read
    },
  )
  return result!
}

async function build(files: Files, choices: ImportChoices = {}) {
  const result = await read(files)
  if ('failed' in result) throw new Error(result.failed)
  const system = buildSystem(result.graphs, { choices, name: result.name })
  if ('failed' in system) throw new Error(system.failed)
  return { ...system, skipped: result.skipped, spec: parseSystem(system.text).spec! }
}

const cutOff = { name: 'cut.json', text: traceShop(1)[0]!.text.slice(0, 900) }
const notes = { name: 'notes.txt', text: 'Exported on Monday.' }

test('stray files among a thousand traces are skipped with their reasons', async () => {
  const traces = traceShop(1000)
  const system = await build([notes, cutOff, ...traces])
  expect(system.skipped).toEqual([
    expect.stringMatching(/^notes.txt: This file describes no services/),
    expect.stringMatching(/^cut.json: The file seems to be cut off/),
  ])
  expect(system.spec.title).toBe('shop')
  expect(system.notices[0]).toContain('in 1,000 traces')
})

test('a file that is skipped halfway leaves none of its spans behind', async () => {
  const traces = traceShop(31)
  const half = { name: 'half.jsonl', text: `${traces[30]!.text}\n{"spanID":` }
  expect((await build([half, ...traces.slice(0, 30)])).text).toBe((await build(traces.slice(0, 30))).text)
})

test('the import fails with the reason if no file can be read', async () => {
  expect(await read([cutOff])).toEqual({ failed: expect.stringMatching(/^cut.json: The file seems to be cut off/) })
})

test('a stray file still fails an import without a preview', async () => {
  expect(await importSystem([notes, ...traceShop(3)])).toMatchObject({ failed: expect.stringMatching(/^notes.txt/) })
})

test.each([
  [['checkout.json'], 'checkout'],
  [['prod-eu-1.json', 'prod-eu-2.json'], 'prod-eu'],
  [['shop/compose.yaml', 'shop/.env'], 'shop'],
  [['boutique.yaml', '.env'], 'boutique'],
  [['a1f3.json', 'a1c9.json'], undefined],
])('%j are named %s', (paths, name) => expect(nameAfterFiles(paths)).toBe(name))

test.each(['Billing', 'Imported goods'])('the title %s in a file is preferred to its name', async (title) => {
  const { spec } = await build([{ name: 'a.mmd', text: `---\ntitle: ${title}\n---\ngraph LR\nuser --> web` }])
  expect(spec.title).toBe(title)
})

test('a removed call leaves its callee without traffic', async () => {
  const files = [{ name: 'a.mmd', text: 'graph LR\nweb --> ads\nweb --> db' }]
  const { spec, summary } = await build(files, { removedCalls: [{ from: 'web', to: 'ads' }] })
  expect(spec.services.flatMap(callsOf).map(({ key }) => key)).toEqual(['web.calls.db'])
  expect(summary).toBe('The system will have 3 services, 1 call and 1 traffic source.')
})

test('one entry operation of a service can be removed', async () => {
  const { spec } = await build(traceShop(30))
  const [kept, removed] = spec.traffic.map(({ operation }) => operation)
  const edited = await build(traceShop(30), { removedTraffic: [`web.operations.${removed}`] })
  expect(edited.spec.traffic.map(({ operation }) => operation)).toEqual([kept])
})
