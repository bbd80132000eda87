// @vitest-environment happy-dom
import { expect, test } from 'vitest'
import { connectSimulation, refreshFrameDetail } from '../../../src/app/state/run/simulation-connection.ts'
import type { Command } from '../../../src/worker/protocol.ts'

test('a refresh before the first run sends nothing, because the worker would reject it', () => {
  const sent: Command[] = []
  const frames: ((wall: number) => void)[] = []
  const send = (command: Command) => new Promise<never>(() => sent.push(command))
  connectSimulation(
    () => ({ send, run: () => Promise.reject(new Error('no jobs here')), close: () => undefined }),
    (call) => void frames.push(call),
  )
  refreshFrameDetail()
  for (const call of frames.splice(0)) call(16)
  expect(sent).toEqual([])
})
