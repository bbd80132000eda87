import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { serveCommand } from '../../src/cli/serve-command.ts'
import { runSimCommand } from '../../src/cli/sim-command.ts'

const CONTROL = /[^\P{Cc}\n]|\p{Bidi_Control}/u
const folder = mkdtempSync(join(tmpdir(), 'setpoint-controls-'))
afterAll(() => rmSync(folder, { recursive: true }))

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

test.each([
  'include: ["\\e[2Jgone.yaml"]\nservices: { web: { image: web } }',
  'services: { web: { image: web, env_file: "\\x9b2J\\r\\u202egone.env" } }',
])('a notice names a missing file without its control characters: %j', async (compose) => {
  const { stderr, status } = await runSimCommand(['--lab=system', '--import', write('compose.yaml', compose), '--yaml'])
  expect(status).toBe(0)
  expect(stderr).toContain('gone.')
  expect(stderr).not.toMatch(CONTROL)
})

test('the errors of both commands have no control characters', async () => {
  const { stderr } = await runSimCommand(['--\u001b[2Jgone'])
  const { message } = await serveCommand(['--port', '\u001b[2Jgone'], folder)
  for (const text of [stderr, message]) {
    expect(text).toContain('gone')
    expect(text).not.toMatch(CONTROL)
  }
})

const system = '# \u009b2J\ntraffic: { to: a, rate: 5 }\nservices: { a: { label: "Caf\u00e9\u202e" } }\n'
const print = async (...options: readonly string[]): Promise<string> =>
  (await runSimCommand(['--system', write('system.yaml', system), ...options])).stdout

test('a text report keeps the letters of a label', async () => {
  const text = await print('--list')
  expect(text).toContain('Café')
  expect(text).not.toMatch(CONTROL)
})

test('JSON escapes control characters and keeps its values', async () => {
  const json = await print('--save')
  expect(json).not.toMatch(CONTROL)
  expect(JSON.parse(json).params.spec).toBe(system)
})

test('an exported file keeps its characters', async () => {
  const compose = write('compose.yaml', 'services: { a: { image: a } }')
  expect(await print('--import', compose, '--yaml')).toContain('# \u009b2J\n')
})
