import { expect, test } from 'vitest'
import { loadLab } from '../../src/labs/catalog.ts'
import { parseActs } from '../../src/scenario/act-text.ts'
import { nameEpisode } from '../../src/scenario/episode-text.ts'
import { listEpisodes, listMoves } from '../../src/scenario/episodes.ts'
import { presetScenario, type Scenario } from '../../src/scenario/scenario.ts'

/** `x` in the acts stands for the lab's fault dial. */
async function read(id: string, acts: string) {
  const lab = (await loadLab(id))!
  const parsed = parseActs(acts.replaceAll(':x=', `:${lab.dials[1]}=`))
  const scenario = { ...presetScenario(lab, 'play'), acts: parsed } as Scenario
  return { lab, scenario, episodes: listEpisodes(lab, scenario) }
}

// Each episode is written as its name, its period, and the acts of its ways out and back.
test.each([
  [
    'a drag out and back keeps its extreme',
    'circuit-breaker',
    '5000:x=0.6;5700:x=1;6400:x=0.9;7100:x=0',
    ['Connection errors 100% 5000-7100 0,1/2,3'],
  ],
  [
    'a corrected overshoot is on the way out',
    'circuit-breaker',
    '1000:x=1;1500:x=0.9;9000:x=0',
    ['Connection errors 100% 1000-9000 0,1/2'],
  ],
  [
    'a nudge after a rest is on the way back',
    'circuit-breaker',
    '1000:x=1;5000:x=0.9',
    ['Connection errors 100% 1000- 0/1'],
  ],
  [
    'regaining the extreme cancels the way back',
    'circuit-breaker',
    '1000:x=0.8;1500:x=0;2000:x=1',
    ['Connection errors 100% 1000- 0,1,2/'],
  ],
  [
    'leaving again after a rest begins another',
    'circuit-breaker',
    '1000:x=1;2000:x=0;6000:x=0.5',
    ['Connection errors 100% 1000-2000 0/1', 'Connection errors 50% 6000- 2/'],
  ],
  [
    'a small remaining fault is still in force',
    'circuit-breaker',
    '1000:x=1;2000:x=0.03',
    ['Connection errors 100% 1000- 0/1'],
  ],
  [
    'a slider returns to about its start',
    'autoscaling',
    '1000:rate=2250;9000:rate=510',
    ['Request rate 2,250/s 1000-9000 0/1'],
  ],
  [
    'crossing the start begins another',
    'autoscaling',
    '1000:rate=2250;90000:rate=900;92000:rate=100',
    ['Request rate 2,250/s 1000-92000 0/1,2', 'Request rate 100/s 92000- 2/'],
  ],
  [
    'a slip in the wrong direction is no episode',
    'autoscaling',
    '1000:rate=470;3000:rate=2250',
    ['Request rate 2,250/s 1000- 0,1/'],
  ],
  [
    'one button ends several faults',
    'circuit-breaker',
    '1000:x=1;2000:kill;3000:heal',
    ['Connection errors 100% 1000-3000 0/2', 'Backend down 2000-3000 1/2'],
  ],
  [
    'a slider ends a button’s fault',
    'deployment-controller',
    '1000:breakVersion;9000:x=0.1;9500:x=0',
    ['Version 2 broken 1000-9500 0/1,2'],
  ],
  ['a choice ends a button’s fault', 'circuit-breaker', '1000:kill;2000:backend=up', ['Backend down 1000-2000 0/1']],
  [
    'a fault replaces another of the same setting',
    'backpressure',
    '1000:slow;2000:stop;3000:heal',
    ['Consumers slow 1000-2000 0/1', 'Consumers stopped 2000-3000 1/2'],
  ],
  [
    'Restart ends its own node’s crash',
    'gossip',
    '1000:crash(node=1);2000:crash(node=2);3000:restart(node=1)',
    ['Crash 1000-3000 0/2', 'Crash 2000- 1/'],
  ],
  [
    'Restart ends only the latest crash',
    'gossip',
    '1000:crash;2000:crash;3000:restart',
    ['Crash 1000- 0/', 'Crash 2000-3000 1/2'],
  ],
  [
    'a second press restores a link',
    'split-brain',
    '1000:link;2000:link(to=1);3000:link',
    ['Link A–C 1000-3000 0/2', 'Link A–B 2000- 1/'],
  ],
  [
    'a service recovers from the fault that is named',
    'system',
    '1000:web.slow;2000:web.crash;3000:web.recover(fault=3)',
    ['web 10× slower 1000- 0/', 'web crash 2000-3000 1/2'],
  ],
  ['a timed fault ends by itself', 'distributed-lock', '1000:pause', ['Pause of 3.5 s 1000-4500 0/']],
  ['a burst has no length', 'rate-limiting', '1000:burst', ['Burst of 25 1000-1000 0/']],
])('%s', async (_, id, acts, expected) => {
  const { episodes, lab, scenario } = await read(id, acts)
  expect(
    episodes.map(
      (each) => `${nameEpisode(lab, scenario, each)} ${each.start}-${each.end ?? ''} ${each.out}/${each.back}`,
    ),
  ).toEqual(expected)
})

test('a drag across the start is one move, from its turning point', async () => {
  const { episodes } = await read('autoscaling', '1000:rate=2250;3000:rate=2000;5000:rate=900;7000:rate=100')
  expect(listMoves(episodes).map(({ acts }) => acts)).toEqual([[0], [1, 2, 3]])
})

test('load, and a button that has nothing to end, are not faults', async () => {
  const { episodes } = await read('autoscaling', '1000:heal;2000:rate=900;3000:outage;4000:x=100')
  expect(episodes.map(({ isFault }) => isFault)).toEqual([false, false, true, true])
})
