import { expect, test } from 'vitest'
import { frameAt } from './frame-at.ts'

test('the gateway’s filter chain ends in red while the requests that pass it fail, and only then', async () => {
  const gates = async (acts: string) => (await frameAt(`#/api-gateway/play?acts=${acts}&at=16000`)).highlight['gates']!
  expect(await gates('4560:noisy;8000:userRate=7000')).toMatchObject({ troubled: { passed: 'failed' } })
  expect((await gates('4560:noisy')).troubled).toBeUndefined()
})

test.each([
  ['traffic-shaper', '3000:mislabel', 7000, 'scheduler', 'priorityWait', 'Video starved'],
  ['hierarchical-control', '20000:cutAll', 26_000, 'report', 'cell', '4 rejecting'],
])('the Overview of %s shows the harm of a fault, and none without it', async (lab, acts, at, diagram, node, note) => {
  const faulty = (await frameAt(`#/${lab}/play?acts=${acts}&at=${at}`)).highlight[diagram]!
  expect(faulty.notes?.[node]).toBe(note)
  expect(faulty.troubled).toHaveProperty(node)
  const healthy = (await frameAt(`#/${lab}/play?at=${at}`)).highlight[diagram]!
  expect(healthy.notes).not.toHaveProperty(node)
  expect(healthy.troubled).not.toHaveProperty(node)
})
