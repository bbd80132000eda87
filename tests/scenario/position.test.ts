import { expect, test } from 'vitest'
import { simulate } from '../../src/cli/sim-run.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { encodeLink } from '../../src/scenario/sharing/codec.ts'
import type { Position } from '../../src/sim/model.ts'
import { Session } from '../../src/worker/session.ts'
import { toyLab } from '../contract/toy-lab.ts'

const scenario = { ...presetScenario(toyLab), acts: [4, 5, 6].map((rate) => ({ at: 2000, set: { rate } })) }

const openInCli = async (position: Position): Promise<Position> =>
  JSON.parse((await simulate([encodeLink({ scenario, position, breakpoints: [] }), '--json'], [toyLab])).stdout)
    .position

function openInWorker(position: Position): Position {
  const detail = { from: 0, to: 5000, points: 10 }
  return new Session([toyLab], () => 0).handle({ kind: 'open', id: 1, scenario, position, detail }).position
}

test.each([
  ['the CLI', openInCli],
  ['the page', openInWorker],
])('%s opens at the saved time, and the event number only selects among simultaneous events', async (_, open) => {
  const last = await open({ time: 2000, event: 1e6 })
  expect(last.time).toBe(2000)
  expect(await open({ time: 2000, event: 3 })).toEqual(last)
  expect(await open({ time: 2000, event: last.event - 1 })).toEqual({ time: 2000, event: last.event - 1 })
  expect(await open({ time: 0, event: 0 })).toEqual({ time: 0, event: 0 })
})
