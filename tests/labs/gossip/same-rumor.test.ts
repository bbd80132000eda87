import { expect, test } from 'vitest'
import { startRun } from '../../../src/experiment/condition.ts'
import type { GossipWorld } from '../../../src/labs/gossip/model/world.ts'
import type { GossipParams } from '../../../src/labs/gossip/params/index.ts'
import { readComparableFrame } from '../../../src/labs/gossip/view/data/newest-rumor.ts'
import { selectSameRumor } from '../../../src/labs/gossip/view/same-rumor.ts'
import { withoutMechanism } from '../../../src/scenario/without.ts'
import { openLink } from '../../explain/ask-beats.ts'

test('in a partition, the runs with and without gossip draw the same rumor, although gossip follows an older one', async () => {
  const { lab, scenario } = await openLink('#/gossip/play?acts=3190:partition&at=0')
  const runs = [scenario, withoutMechanism(scenario, lab)].map((each) => startRun(lab, each))
  const followed = new Set<boolean>()
  for (let time = 3000; time < 30_000; time += 500) {
    const [own, other] = runs.map((run) => {
      run.advance({ time, event: Infinity })
      return readComparableFrame(run.world as GossipWorld, run.params as GossipParams, time)
    })
    followed.add(own!.source === other!.source)
    expect(selectSameRumor(own!, other).source, `at ${time} ms`).toBe(selectSameRumor(other!, own).source)
    expect(selectSameRumor(own!, undefined)).toBe(own)
  }
  expect(followed).toContain(false)
})
