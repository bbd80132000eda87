import { expect, test } from 'vitest'
import '../load-on-demand.ts'
import { askBeats, openLink, playForBeats, tellLink } from './ask-beats.ts'
import { askWhy } from './play.ts'

async function tellBoth(link: string) {
  const { lab, scenario, time } = await openLink(link)
  const session = await playForBeats(lab, scenario, time)
  return { ...askBeats(session), why: askWhy(session).account!.join(' ') }
}

test('a recovery that the autoscaler made is told before the user lowers the load, and Why dates it alike', async () => {
  const { beats, facts, why } = await tellBoth(
    '#/autoscaling/play?acts=42000:rate=900;45000:rate=1800;170000:rate=500&at=380000',
  )
  const lowered = beats.findLastIndex(({ role }) => role === 'action')
  expect(facts!.stoppedAt).toBe(130_000)
  expect(beats[lowered - 1]).toMatchObject({ role: 'response', tone: 'fine' })
  expect(why).toContain('but the harm had stopped by 02:10.0')
})

test('the turning point is the recovery that follows the last harm', async () => {
  const acts = '4000:kill;6500:burst;8000:arrivalRate=8;12000:heal'
  const { beats } = await tellLink(`#/circuit-breaker/play?acts=${acts}&at=26000`)
  expect(beats.at(-2)!.part).toBe('machine.closes')
})

test.each([
  [
    '#/distributed-lock/play?ttl=30000&heartbeat=10000&workTime=300000&thinkTime=60000' +
      '&acquireTimeout=10000&fencing=none&writes=5&acts=120000:cut&at=345000',
    /accepted a stale write/,
  ],
  [
    '#/gossip/play?probeInterval=10000&probeTimeout=3000&suspicionMultiplier=6&acts=5000:crash&at=200000',
    /declared dead/,
  ],
])('a fault under long timers is followed as far as the run has played: %s', async (link, title) => {
  const { beats, facts } = await tellLink(link)
  expect(facts!.end).toBe((await openLink(link)).time)
  expect(beats.map((beat) => beat.title).join()).toMatch(title)
})

test('a later action belongs to the incident whose fault still lasts', async () => {
  const { start } = await tellLink('#/gossip/play?acts=3000:crash;60000:k=3&at=65000')
  expect(start).toBe(3000)
})

test.each([
  ['changed during the run', '#/autoscaling/play?acts=29000:cooldownUp=600000;71000:rate=2000&at=270000', 'cooldownUp'],
  ['that turns the mechanism off', '#/distributed-lock/play?acts=2700:fencing=none;6400:pause&at=15000', 'fencing'],
  [
    'changed in the link',
    '#/deployment-controller/play?replicas=1&arrivalRate=10&strategy=rolling&unavailable=1' +
      '&minReady=120000&acts=10000:release&at=13000',
    'unavailable',
  ],
  [
    'that the lab’s recorded cause blames',
    '#/split-brain/play?acts=2800:votesNeeded=2;5400:copiesNeeded=2;8900:part;18300:heal&at=26000',
    'copiesNeeded',
  ],
])('a deciding setting %s has the beat before the outcome', async (_, link, name) => {
  const { beats, facts } = await tellLink(link)
  expect(facts!.setting).toHaveProperty(name)
  expect(beats.at(-2)!.title).toMatch(/^The setting “.+” decided\.$/)
})

test('Why names a deciding setting that no action changed', async () => {
  const { beats, why } = await tellBoth(
    '#/api-gateway/play?maxRequests=20&tryTimeout=30000&timeout=30000&acts=5000:backend2=silent&at=25000',
  )
  expect(why).toContain(beats.at(-2)!.text)
})

test.each([
  ['#/circuit-breaker/play?probesToClose=3&acts=4000:kill&at=9000'],
  ['#/deployment-controller/play?replicas=1&arrivalRate=10&strategy=rolling&unavailable=1&acts=10000:release&at=13000'],
])('a setting that does not matter to the incident is not told: %s', async (link) => {
  const { beats, facts } = await tellLink(link)
  expect(Object.keys(facts!.setting ?? {}).filter((name) => name !== 'unavailable')).toEqual([])
  expect(beats.map(({ text }) => text).join(' ')).not.toContain('never rolled back')
})

const textOf = async (link: string) => (await tellLink(link)).beats.map(({ text }) => text).join(' ')

test('a fault that outlasts a later repair is said to last', async () => {
  const text = await textOf('#/traffic-shaper/play?acts=2000:mislabel;4000:lostOnWay=0.1;7000:repair&at=12000')
  expect(text).toMatch(/“Packet loss.*” is still 10%/)
})

test('trouble that needs no action is not left to seem the action’s doing', async () => {
  const { beats } = await tellLink('#/circuit-breaker/play?connectionErrors=0.3&acts=9000:probesToClose=3&at=14000')
  expect(beats[0]!.text).toContain('before any action')
})

test('a slider that is raised in steps is one action', async () => {
  const text = await textOf(
    '#/circuit-breaker/play?acts=2000:arrivalRate=5;8000:arrivalRate=6;14000:arrivalRate=7&at=18000',
  )
  expect(text.match(/rais/g)).toHaveLength(1)
})

test('a response that never stopped is not told again after the next action', async () => {
  const { beats } = await tellLink('#/rate-limiting/play?acts=2000:background=40;6000:burst&at=9000')
  expect(beats.filter(({ title }) => title.startsWith('Again'))).toEqual([])
})

test('the worst harm is told between the action behind it and its undoing', async () => {
  const { beats, facts } = await tellLink(
    '#/oscillation/play?acts=20000:more;50000:delay=2000;100000:delay=0&at=140000',
  )
  expect(facts!.worstAt).toBeGreaterThan(50_000)
  expect(
    beats.filter(({ position: { time }, role }) => role === 'harm' && time > 50_000 && time < 100_000),
  ).not.toEqual([])
})
