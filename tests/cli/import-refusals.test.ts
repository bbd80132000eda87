import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { runSimCommand } from '../../src/cli/sim-command.ts'

function importFolder(files: Readonly<Record<string, string>>, suffix = '', lab = 'autoscaling') {
  const folder = mkdtempSync(join(tmpdir(), 'setpoint-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  return runSimCommand(['--lab', lab, '--save', '--import', join(folder, suffix)])
}

test.each(['autoscaling', 'health-checks'])(
  '%s refuses an oversized folder, and names its largest file',
  async (lab) => {
    const definition = (lines: number) => `kind: CustomResourceDefinition\nspec:\n${'  - type: string\n'.repeat(lines)}`
    const files = { 'a.yaml': definition(50_000), 'b.yaml': definition(80_000), 'hpa.yaml': 'kind: Deployment\n' }
    const { status, stderr } = await importFolder(files, '', lab)
    expect([status, stderr]).toEqual([2, expect.stringMatching(/longer than the limit.*largest files are \S*b\.yaml/)])
  },
)

test.each(['resources:\n  - ../base\nnamespace: live\n', 'bases: [../base]\n'])(
  'an overlay without patches is sent to kubectl kustomize (%#)',
  async (text) => {
    expect((await importFolder({ 'kustomization.yaml': text })).stderr).toContain('`kubectl kustomize`')
  },
)

test('file#column selects a recorded load', async () => {
  const files = { 'load.csv': 'seconds,rps,qps\n0,1,5\n60,2,6' }
  expect((await importFolder(files, 'load.csv')).status).toBe(2)
  expect(JSON.parse((await importFolder(files, 'load.csv#qps')).stdout).params.trace).toBe('0:5,60:6')
})
