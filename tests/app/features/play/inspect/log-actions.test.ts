import { expect, test } from 'vitest'
import { withActions } from '../../../../../src/app/features/play/inspect/log-actions.ts'
import { frameAt } from '../../../../labs/frame-at.ts'

async function readLog(link: string): Promise<string[]> {
  const { detail, position } = await frameAt(link)
  return withActions(detail!.log, detail!.flags, position.time).map(({ text }) => text)
}

test('the log names a zone failure, and then its scaling once', async () => {
  const [first, ...later] = await readLog('#/autoscaling/play?acts=1000:outage&at=9000')
  expect(first).toMatch(/^Action: zone failed/i)
  expect(later.filter((text) => text.startsWith('Scaled'))).toEqual(['Scaled up from 3 to 5 instances'])
})

test('the log names the end of a fault only once it has come', async () => {
  const link = '#/circuit-breaker/play?acts=3000:kill;9000:heal'
  expect(await readLog(`${link}&at=8000`)).not.toContainEqual(expect.stringMatching(/^Ended/))
  expect(await readLog(`${link}&at=9500`)).toContainEqual(expect.stringMatching(/^Ended: backend down/i))
})
