import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, expect, onTestFinished, test } from 'vitest'
import { run, sweep, toLink } from '../../../src/api/index.ts'
import { runSimCommand } from '../../../src/cli/sim-command.ts'
import type { ParamValues } from '../../../src/contract/param.ts'
import { rateLimiting } from '../../../src/labs/rate-limiting/lab.ts'
import { presetScenario, withDesign, withSettings } from '../../../src/scenario/scenario.ts'
import type { Command, Frame } from '../../../src/worker/protocol.ts'
import { Session } from '../../../src/worker/session.ts'
import { recordedCodeRun, statefulLimiter } from './stateful-limiter.ts'

beforeAll(rateLimiting.designSlot!.code!.load)

const solution = readFileSync('src/labs/rate-limiting/solution/token-bucket.ts', 'utf8')
const failing = `export class TokenBucket {
  allow(key: string, now: number) {
    if (now > 5000) { console.log('late'); throw new Error('too late') }
    return true
  }
}`

function open(design: string, settings: ParamValues = { background: 100 }) {
  const session = new Session([rateLimiting], () => 0)
  const send = (command: Command): Frame => session.handle({ ...command, id: 0 })
  const scenario = withDesign(rateLimiting, withSettings(presetScenario(rateLimiting), settings), design)
  const first = send({ kind: 'open', scenario })
  const go = (time: number): Frame => send({ kind: 'go', to: { time, event: Infinity }, budget: 1, jump: true })
  const digestAt = (time: number): string | undefined => go(time) && send({ kind: 'inspect' }).digest
  const consoleLines = () => send({ kind: 'inspect', log: true }).log!.filter(({ part }) => part === '')
  return { first, send, go, digestAt, consoleLines }
}

test('the solution decides like the built-in token bucket', async () => {
  const { parts, probes } = await run({ lab: 'rate-limiting' }, { set: { design: solution }, until: 60_000 })
  expect(parts['beside.differs']).toBe(0)
  const { parts: builtIn } = await run({ lab: 'rate-limiting' }, { until: 60_000 })
  expect([probes['admitted'], probes['refused']]).toEqual([builtIn['bucket.allows'], builtIn['bucket.refuses']])
  expect([parts['design.arrow2'], parts['design.arrow3']]).toEqual([probes['admitted'], probes['refused']])
})

test('rewinding, branching, Why, stepping and a second run leave the digest unchanged', () => {
  const expected = open(statefulLimiter).digestAt(45_000)
  const session = open(statefulLimiter)
  const other = open(statefulLimiter)
  // The first checkpoint after the start is at event 4,096.
  expect(session.go(40_000).position.event).toBeGreaterThan(4500)
  other.go(1000)
  session.go(39_000)
  session.send({ kind: 'why', part: 'design.arrow2' })
  session.send({ kind: 'transition', budget: 1 })
  expect(session.digestAt(45_000)).toBe(expected)
  session.go(39_500)
  session.send({ kind: 'act', act: { set: { capacity: 40 } } })
  expect(session.digestAt(41_000)).not.toBe(other.digestAt(41_000))
  session.send({ kind: 'restore' })
  expect([session.digestAt(45_000), other.digestAt(45_000)]).toEqual([expected, expected])
})

test('a slider reaches the running instance', () => {
  const session = open(
    'export class TokenBucket { constructor({ capacity }) { this.c = capacity } allow() { console.log(this.c); return true } }',
  )
  session.go(1000)
  session.send({ kind: 'act', act: { set: { capacity: 40 } } })
  session.go(2000)
  expect(session.consoleLines().at(-1)?.text).toBe('Console: 40')
})

test('console.log reaches the log once, with its virtual time', () => {
  const session = open(statefulLimiter)
  for (const time of [2000, 0, 2000]) session.go(time)
  const lines = session.consoleLines()
  expect(lines.slice(0, 2).map(({ text }) => text)).toEqual(['Console: call 1 user-1', 'Console: call 51 user-1'])
  expect(lines[1]!.time).toBeGreaterThan(lines[0]!.time)
})

test('a failure stops the run at its event, and the earlier run can still be replayed', () => {
  const session = open(failing)
  const { position, stop } = session.go(10_000)
  expect(stop).toEqual({
    by: 'limit',
    isCodeFailure: true,
    what:
      'Your code stopped the run. Line 3: allow() threw Error: too late. ' +
      'The lab finished this event with its default decision.',
    line: 3,
  })
  expect(session.consoleLines()).toMatchObject([{ text: 'Console: late', time: position.time }])
  expect(session.send({ kind: 'inspect', log: true }).log!.at(-1)?.text).toBe('Console: late')
  expect(session.go(1000).stop).toBeUndefined()
  expect(session.go(10_000)).toMatchObject({ position, stop })
  expect(session.send({ kind: 'transition', budget: 1 })).toMatchObject({ position, stop })
})

test('an error in the source is reported at time 0', () => {
  expect(open('export class TokenBucket {\n  allow( {}').go(1000)).toMatchObject({
    position: { time: 0 },
    stop: { line: 2 },
  })
})

test('code that fails meets no goal and wins no sweep', async () => {
  const options = { set: { design: failing }, until: 10_000, seeds: 2, jobs: 1 }
  const goals = ['admitted:atLeast:1']
  await expect(run({ lab: 'rate-limiting' }, { ...options, goals })).rejects.toMatchObject({ code: 'LIMIT_EXCEEDED' })
  const { best, summary } = await sweep({ lab: 'rate-limiting' }, { ...options, goals, vary: { capacity: [5, 10] } })
  expect(best).toBeNull()
  expect(summary.join()).toContain('Line 3: allow() threw')
})

test('the command and a link give the digest of the API, and both report a failure', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'setpoint-code-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const command = (source: string, ...options: string[]) => {
    writeFileSync(join(folder, 'mine.ts'), source)
    return runSimCommand(
      ['--lab', 'rate-limiting', '--design', join(folder, 'mine.ts'), '--until', '20s', ...options],
      [rateLimiting],
    )
  }
  const options = { set: { design: statefulLimiter }, until: recordedCodeRun.time }
  const { digest } = await run({ lab: 'rate-limiting' }, options)
  expect(digest).toBe(recordedCodeRun.digest)
  expect((await command(statefulLimiter)).stdout).toContain(digest)
  expect((await run(await toLink({ lab: 'rate-limiting' }, options))).digest).toBe(digest)
  expect((await command(statefulLimiter, '--log')).stdout).toContain('console,call 1 user-1')
  for (const more of [[], ['--versus', 'design='], ['--sweep', 'capacity=5,10', '--probe', 'admitted', '--seeds', '1']])
    expect(await command(failing, ...more)).toMatchObject({
      status: 4,
      stderr: expect.stringContaining('Line 3: allow() threw'),
    })
  expect((await command('42')).stderr).toContain('export class TokenBucket')
  await expect(run({ lab: 'rate-limiting' }, { set: { design: failing } })).rejects.toThrow('Line 3: allow() threw')
})
