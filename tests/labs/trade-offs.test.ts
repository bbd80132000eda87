import { expect, test } from 'vitest'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { ParamValues } from '../../src/contract/param.ts'
import { figuresOf, marginOf, readOutcome, type Without } from '../../src/contract/without.ts'
import { loadLab } from '../../src/labs/catalog.ts'
import { listButtons } from '../../src/scenario/play-faults.ts'
import { listSliders } from '../contract/play.ts'
import { playParams, playScenario, playUntil, press } from '../contract/play-session.ts'
import { startRun } from '../contract/running.ts'

const SEEDS = [1, 2, 3, 4, 5] as const
const SECONDS = 25

interface TradeOff {
  readonly id: string
  readonly lesson: string
  /** At seconds of playback: a button, or the position of a dial. */
  readonly acts: readonly (readonly [number, string | ParamValues])[]
  readonly setting: string
  readonly range: readonly [low: number, high: number]
  /** The figures that raising the setting makes better and worse. */
  readonly gain: string
  readonly price: string
}

const tradeOffs: readonly TradeOff[] = [
  {
    id: 'circuit-breaker',
    lesson: 'a longer recovery timeout spares a failing backend, and rejects calls that would have succeeded',
    acts: [
      [2, { connectionErrors: 0.8 }],
      [15, { connectionErrors: 0 }],
    ],
    setting: 'openWait',
    range: [500, 30_000],
    gain: 'failed',
    price: 'succeeded',
  },
  {
    id: 'rate-limiting',
    lesson: 'a larger bucket rejects less of a burst, and lets a higher peak reach the backend',
    acts: [[2, 'burst']],
    setting: 'capacity',
    range: [4, 30],
    gain: 'rejected',
    price: 'peak',
  },
  {
    id: 'distributed-lock',
    lesson: 'a longer TTL outlasts a pause, and blocks the lock for longer after a crash',
    acts: [
      [2, 'pause'],
      [10, 'crash'],
    ],
    setting: 'ttl',
    range: [1000, 6000],
    gain: 'lostLocks',
    price: 'crashWait',
  },
  {
    id: 'backpressure',
    lesson: 'a larger queue loses fewer items, and makes each wait longer',
    acts: [[2, { offered: 60 }]],
    setting: 'capacity',
    range: [5, 100],
    gain: 'lost',
    price: 'meanLatency',
  },
  {
    id: 'autoscaling',
    lesson: 'a higher scale-up threshold costs less, and leaves no headroom for a surge',
    acts: [[2, 'surge']],
    setting: 'upper',
    range: [0.5, 0.95],
    gain: 'billed',
    price: 'failed',
  },
  {
    id: 'gossip',
    lesson: 'a larger fan-out spreads a rumor sooner, and sends more messages',
    acts: [[2, { loss: 0.6 }]],
    setting: 'fanout',
    range: [1, 6],
    gain: 'wait',
    price: 'messages',
  },
  {
    id: 'health-checks',
    lesson: 'a higher failure threshold keeps busy pods in rotation, and a hung pod too',
    acts: [
      [2, 'hang'],
      [2, { arrivalRate: 120 }],
    ],
    setting: 'readyFall',
    range: [1, 10],
    gain: 'falseRemovals',
    price: 'detection',
  },
]

test.each(tradeOffs)('$id: $lesson', async ({ acts, gain, id, price, range, setting }) => {
  const lab = (await loadLab(id)) as AnyLab
  const without = lab.play!.without as Without
  const controls = acts.flatMap(([, act]) => (typeof act === 'string' ? act : Object.keys(act)))
  expect([...lab.dials, ...listButtons(lab).flat()]).toEqual(expect.arrayContaining(controls))
  expect(listSliders(lab, playParams(lab))).toContain(setting)
  const gestures = acts.map(
    ([second, act]) => [second, typeof act === 'string' ? press(lab, act) : { name: 'a dial', set: act }] as const,
  )
  for (const seed of SEEDS) {
    const [low, high] = range.map((value) => {
      const run = startRun(lab, { ...playScenario(lab, { [setting]: value }, ...gestures), seed })
      return readOutcome(without, playUntil(lab, run, SECONDS) as never).figures
    })
    const measureImprovement = (key: string) => {
      const figure = figuresOf(without)[key]!
      const margins = (high![key]! - low![key]!) / marginOf(figure, low![key]!, high![key]!)
      return figure.isBenefit ? margins : -margins
    }
    expect(measureImprovement(gain), `${gain} with seed ${seed}`).toBeGreaterThanOrEqual(1)
    expect(measureImprovement(price), `${price} with seed ${seed}`).toBeLessThanOrEqual(-1)
  }
})
