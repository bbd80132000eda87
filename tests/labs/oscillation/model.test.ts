import { describe, expect, test } from 'vitest'
import type { AnyLab } from '../../../src/contract/lab.ts'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { recentHistoryRows } from '../../../src/kits/control/loop.ts'
import { oscillation } from '../../../src/labs/oscillation/lab.ts'
import type { LoopWorld } from '../../../src/labs/oscillation/model/index.ts'
import type { LoopParams } from '../../../src/labs/oscillation/params.ts'
import { observedShortfall } from '../../../src/labs/oscillation/probes.ts'
import { simulationSetup, toInterventions } from '../../../src/scenario/run.ts'
import { presetScenario } from '../../../src/scenario/scenario.ts'
import { Simulation } from '../../../src/sim/simulation.ts'

const lab: AnyLab = oscillation

/** Peak absolute error of a preset between two times in seconds, for each seed. */
function swings(preset: string, from: number, to: number): readonly number[] {
  return [1, 2, 3, 4, 5].map((seed) => {
    const scenario = { ...presetScenario(lab, preset), seed }
    const run = new Simulation(simulationSetup(lab, scenario))
    run.plan(toInterventions(lab, scenario))
    run.advance({ time: to * 1000, event: Infinity })
    const { loop } = run.world as LoopWorld
    const { needed, ready } = loop.history
    return Math.max(...recentHistoryRows(loop, (to - from) * 2).map((at) => Math.abs(needed[at]! - ready[at]!)))
  })
}

/** Peak error in the last 15 s of the `blind` preset when the user corrects the observed error every 3 s. */
function steered(delay: number): number {
  const acts: PlannedAct[] = []
  const begun = () => {
    const preset = presetScenario(lab, 'blind')
    const scenario = { ...preset, params: { ...preset.params, delay }, acts }
    const run = new Simulation(simulationSetup(lab, scenario))
    run.plan(toInterventions(lab, scenario))
    return run
  }
  for (let at = 3000; at < 60_000; at += 3000) {
    const run = begun()
    run.advance({ time: at, event: Infinity })
    const missed = Math.round(observedShortfall(run.world as LoopWorld, run.params as LoopParams))
    if (missed !== 0)
      acts.push({
        at,
        do: missed > 0 ? 'order' : 'giveBack',
        with: { instances: Math.min(100, Math.abs(missed)) },
      })
  }
  const run = begun()
  run.advance({ time: 60_000, event: Infinity })
  const { loop } = run.world as LoopWorld
  return Math.max(
    ...recentHistoryRows(loop, 30).map((at) => Math.abs(loop.history.needed[at]! - loop.history.ready[at]!)),
  )
}

test('manual control oscillates by over half the fleet with delayed metrics, but not with live ones', () => {
  expect(steered(6000)).toBeGreaterThan(100)
  expect(steered(0)).toBeLessThan(2)
})

describe('preset descriptions hold for other seeds', () => {
  test('one load change causes full-range oscillation', () => {
    expect(Math.min(...swings('late', 30, 60))).toBeGreaterThan(100)
  })

  test('delay compensation stabilizes the same loop', () => {
    expect(Math.min(...swings('remembers', 20, 30))).toBeGreaterThan(100)
    expect(Math.max(...swings('remembers', 36, 60))).toBeLessThan(1.5)
  })

  test('a cooldown equal to the delay is stable, but one evaluation shorter is not', () => {
    expect(Math.min(...swings('waits', 15, 30))).toBeGreaterThan(15)
    expect(Math.max(...swings('waits', 40, 60))).toBeLessThan(2)
  })

  test('averaging destabilizes a damped loop', () => {
    expect(Math.max(...swings('averages', 35, 40))).toBeLessThan(10)
    expect(Math.min(...swings('averages', 80, 100))).toBeGreaterThan(60)
  })

  test('thresholds settle when the dead band covers the adjustments made during the delay', () => {
    expect(Math.min(...swings('thresholds', 15, 30))).toBeGreaterThan(14)
    expect(swings('thresholds', 40, 60).map(Math.round)).toEqual([10, 10, 10, 10, 10])
  })
})

test('the capacity state never contradicts the sign of the error', () => {
  const scenario = presetScenario(lab, 'late')
  const run = new Simulation(simulationSetup(lab, scenario))
  run.plan(toInterventions(lab, scenario))
  for (let time = 2500; time < 30_000; time += 500) {
    run.advance({ time, event: Infinity })
    const { ready, state } = run.world as LoopWorld
    if (Math.abs(ready - 120) > 1) expect(state).toBe(ready > 120 ? 'many' : 'few')
  }
})
