import { expect, test } from 'vitest'
import { runSimCommand } from '../../src/cli/sim-command.ts'

async function print(options: string, isTerminal = true): Promise<string> {
  const argv = `${options} --preset play --jobs 1`.split(' ')
  return (await runSimCommand(argv, undefined, undefined, isTerminal)).stdout
}

const BREAKER = '--lab circuit-breaker'

test('a condition that outlasts its fault is timed from its start, and the cost has the labels of Play', async () => {
  const text = await print(
    `${BREAKER} --set callTimeout=1h --set halfOpenLongest=0 --set arrivalRate=2 --act 5s:connectionErrors=1 ` +
      '--act 12s:connectionErrors=0 --act 12s:lostAnswers=1 --act 60s:lostAnswers=0 --until 10m',
  )
  expect(text).toMatch(/01:00\.0 +Action: lost responses = 0%.*10:00\.0 +The run ends .* has lasted 9 min \d+ s/s)
  expect(text).toMatch(/Succeeded +10 of 1,200 calls\n.*\n +Rejected with fallback +1,184 calls/)
})

test('the cycles of a breaker are one line with a count, followed by the recovery', async () => {
  const text = await print(`${BREAKER} --act 10s:connectionErrors=1 --act 100s:connectionErrors=0 --until 130s`)
  expect(text.match(/Seen \d+ times/g)).toHaveLength(1)
  expect(text).toMatch(/Seen \d+ times.*\n +01:40\.0 +Action.*The run ends after 2\d(\.\d)? s without trouble/s)
})

test('a long timeline says how much it leaves out, and omits acts after the end', async () => {
  const acts = Array.from({ length: 30 }, (_, n) => `--act ${10 * (n + 1)}s:connectionErrors=${(n + 1) % 2}`)
  const text = await print(`${BREAKER} ${acts.join(' ')} --until 205s`)
  expect(text).toMatch(/Not shown: 14 actions and \d+ changes/)
  expect(text.split('\n').length).toBeLessThanOrEqual(30)
})

test.each([
  ['circuit-breaker', 'connectionErrors=1'],
  ['distributed-lock', 'pauseRate=0.5'],
  ['backpressure', 'slowdown=10'],
  ['gossip', 'loss=0.9'],
  ['split-brain', 'loss=0.9'],
  ['api-gateway', 'flaky=1'],
])('%s shows a change after its fault, and has the digest of the piped run', async (lab, fault) => {
  const options = `--lab ${lab} --act 5s:${fault} --until 20s`
  const text = await print(options)
  const piped = await print(options, false)
  expect(text).toMatch(/00:05\.0 +Action: .*\n +00:\d\d\.\d to /)
  expect(text.split('\n')[0]).toBe(piped.split('\n')[0])
  expect(piped).not.toContain('The run ends')
  expect(await print(`${options} --counters`)).toBe(piped)
})
