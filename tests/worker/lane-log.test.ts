import { expect, test } from 'vitest'
import { LaneLog } from '../../src/worker/tracks/lane-log.ts'

const look = { fill: 'solid', tone: 'fine' }

/** Records members whose states are letters, one per 10 ms: idle, busy, dead or "." for none. A capital is also an event. */
function record(scripts: readonly string[], { points = 100, from = 0 } = {}) {
  let step = -1
  const letterOf = (member: number) => scripts[member]![Math.max(0, step)]!.toLowerCase()
  const track = {
    looks: { i: look, b: look, d: look },
    markLooks: { event: look },
    count: () => scripts.length,
    name: (member) => `Pod ${member + 1}`,
    state: (_world, member) => (letterOf(member) === '.' ? undefined : letterOf(member)),
    countMarks: (_world, member) => scripts[member]!.slice(0, step + 1).replace(/[^A-Z]/g, '').length,
  }
  const log = new LaneLog(track as never, { number: 0 } as never)
  for (step = 0; step < scripts[0]!.length; step += 1) log.record(10 * step)
  return log.read({ from, to: 100, points }, 10 * step).lanes!
}

const lastNameOf = (scripts: readonly string[]) => record(scripts).at(-1)!.name

test('a dead member keeps its lane beside nine that change', () => {
  expect(lastNameOf([...Array(9).fill('ibib'), 'dddd'])).toBe('Pod 10')
})

test('of members with equally important states, one that changed keeps its lane', () => {
  expect(lastNameOf([...Array(9).fill('bbbb'), 'ibbb'])).toBe('Pod 10')
})

test('a lane begins with the state that applied before the window, and ends at the furthest time played', () => {
  expect(record(['ibbbb'], { from: 25 })[0]!.periods).toMatchObject([{ state: 'b', from: 25, to: 50 }])
})

test('periods that are too short to draw are joined, and no state is lost', () => {
  expect(record(['ibidi'], { points: 1 })[0]!.periods.map(({ state }) => state)).toEqual(['i', 'b', 'd'])
})

test('an event at time 0 is marked', () => {
  expect(record(['Ii'])[0]!.marks).toEqual([{ kind: 'event', at: 0 }])
})

test('events are marked at most once per drawn point', () => {
  expect(record(['iIIIII'], { points: 4 })[0]!.marks!.map(({ at }) => at)).toEqual([10, 40])
})
