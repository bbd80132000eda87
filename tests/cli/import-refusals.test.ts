import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readConfigFiles } from '../../src/api/config.ts'
import type { RunRequest } from '../../src/api/request.ts'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { loadLab } from '../../src/labs/catalog.ts'

function importFolder(files: Readonly<Record<string, string>>, suffix = '') {
  const folder = mkdtempSync(join(tmpdir(), 'setpoint-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  return runSimCommand(['--lab', 'autoscaling', '--save', '--import', join(folder, suffix)])
}

const definition = (lines: number) => `kind: CustomResourceDefinition\nspec:\n${'  - type: string\n'.repeat(lines)}`
const hpa = (max: number) =>
  `apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: shop}\nspec: {maxReplicas: ${max}}\n`

test.each(['autoscaling', 'health-checks'])('%s refuses an oversized folder before it parses a file', async (id) => {
  const lab = (await loadLab(id))!
  const tools = await lab.loadTools()
  const parsed: string[] = []
  const importers = tools.importers!.map((importer): typeof importer => ({
    ...importer,
    read(text, ...rest) {
      parsed.push(text)
      return importer.read(text, ...rest)
    },
  }))
  const request = { lab: { ...lab, loadTools: async () => ({ ...tools, importers }) } } as RunRequest
  const read = (...texts: readonly string[]) =>
    readConfigFiles(
      request,
      texts.map((text, i) => ({ name: `${i}.yaml`, text, wanted: undefined })),
      async () => [],
    )
  const large = [definition(50_000), definition(80_000)]
  const refusal = /longer than the limit.*largest files are 1\.yaml/
  await expect(read(...large, hpa(8))).rejects.toThrow(refusal)
  // A parser would report this file's syntax instead.
  await expect(read(...large, 'kind: Deployment\nspec: [')).rejects.toThrow(refusal)
  expect(parsed).toEqual([])
  await expect(read(definition(1), 'kind: Deployment\nspec: [')).rejects.toThrow(/line \d/i)
  await read(definition(1), hpa(8)).catch(() => undefined)
  expect(parsed).not.toEqual([])
})

test('complete files that are oversized only together are read one by one, as in 0.11.0', async () => {
  const padding = `# ${'x'.repeat(1_100_000)}\n`
  const { status, stdout } = await importFolder({ 'a.yaml': hpa(8) + padding, 'b.yaml': hpa(9) + padding })
  expect([status, JSON.parse(stdout).params.maxInstances]).toEqual([0, 9])
})

test.each(['resources:\n  - ../base\nnamespace: live\n', 'bases: [../base]\n'])(
  'an overlay without patches is sent to kubectl kustomize (%#)',
  async (text) => {
    expect((await importFolder({ 'kustomization.yaml': text })).stderr).toContain('`kubectl kustomize`')
  },
)

test('file#column selects a recorded load', async () => {
  const files = { 'load.csv': 'seconds,rps,qps\n0,1,5\n60,2,6' }
  expect(await importFolder(files, 'load.csv')).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('file#rps'),
  })
  expect(JSON.parse((await importFolder(files, 'load.csv#qps')).stdout).params.trace).toBe('0:5,60:6')
})
