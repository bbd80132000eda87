import { expect, test } from 'vitest'
import { tellLink } from '../../explain/ask-beats.ts'

const listTitles = async (acts: string) =>
  (await tellLink(`#/split-brain/play?acts=${acts}&at=26000`)).beats.map(({ title }) => title)

test('a story says that both leaders could commit, but only if the quorums allowed it', async () => {
  const partition = '8900:part;18300:heal'
  expect(await listTitles(`2800:votesNeeded=2;5400:copiesNeeded=2;${partition}`)).toContain(
    'Both leaders could commit.',
  )
  expect(await listTitles(partition)).not.toContain('Both leaders could commit.')
})

test('a node that stays down is the outcome, also between the failures of its clients', async () => {
  const { beats } = await tellLink('#/split-brain/play?acts=6000:crash&at=17500')
  expect(beats.at(-1)).toMatchObject({ text: expect.stringContaining('A is down'), tone: 'caution' })
})
