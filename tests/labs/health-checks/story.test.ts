import { expect, test } from 'vitest'
import { askLastBeat, openLink, tellLink } from '../../explain/ask-beats.ts'

async function tellEnding(query: string): Promise<string> {
  const link = `#/health-checks/play?${query}`
  const { lab, scenario, time } = await openLink(link)
  return (await askLastBeat(lab, scenario, time, await tellLink(link))).text
}

test('a hang and a crash name the pod that the model chose', async () => {
  const { chapters } = await tellLink('#/health-checks/play?acts=5000:hang;9000:kill&at=12000')
  expect(chapters.map(({ heading }) => heading)).toEqual(['Pod orders-1 hung', 'Pod search-2 crashed'])
})

test('an outcome does not put the failures of an overload down to the cache', async () => {
  const { beats } = await tellLink(
    '#/health-checks/play?acts=2000:readyFall=7;5000:arrivalRate=150;6000:cacheDown&at=9000',
  )
  expect(beats.at(-1)!.title).toBe('Pods have just been overloaded.')
})

test('the database’s check is blamed for an empty rotation only if nothing else emptied it', async () => {
  const blame = 'Checking the same database removed every pod.'
  expect(await tellEnding('acts=5000:dbDown;15000:heal&at=25000')).toContain(blame)
  expect(await tellEnding('acts=2000:liveFall=1;5000:arrivalRate=150;15000:dbDown;20000:heal&at=35000')).not.toContain(
    blame,
  )
})

test('a comparison that counts a recovery beyond the story says how far it counts', async () => {
  expect(await tellEnding('acts=5000:hungShare=0.95;20000:hungShare=0&at=22000')).toMatch(
    /were served.*This counts up to/,
  )
})
