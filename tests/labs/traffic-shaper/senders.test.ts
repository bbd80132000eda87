import { expect, test } from 'vitest'
import { trafficShaper } from '../../../src/labs/traffic-shaper/lab.ts'
import { UPLOADS } from '../../../src/labs/traffic-shaper/model/world.ts'
import type { ShaperParams } from '../../../src/labs/traffic-shaper/params.ts'
import { type ShaperViewData, views } from '../../../src/labs/traffic-shaper/view/data.ts'
import { listSenders } from '../../../src/labs/traffic-shaper/view/senders.ts'
import { runnerOf } from '../runner.ts'

const { play } = runnerOf(trafficShaper, trafficShaper.model)

function listUploads(set: Partial<ShaperParams>) {
  const { now, params, world } = play(5000, { scheduler: 'fqCodel', uploads: 3, ...set })
  const viewData = views[0]!.read(world, params, now) as ShaperViewData
  return listSenders(viewData, params).filter(({ type }) => type === UPLOADS)
}

test('each household’s uploads are drawn with their own share of the traffic', () => {
  expect(listUploads({ uploadsB: 1 })).toMatchObject([
    { household: 'B', count: 1, share: expect.closeTo(0.25, 1) },
    { household: 'A', count: 3, share: expect.closeTo(0.75, 1) },
  ])
})

test('households are not marked while only one uploads', () => {
  expect(listUploads({ uploadsB: 0 }).map(({ household }) => household)).toEqual([undefined])
})
