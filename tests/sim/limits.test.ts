import { describe, expect, test } from 'vitest'
import type { Model, Position } from '../../src/sim/model.ts'
import { SeekableRun } from '../../src/sim/seekable-run.ts'
import { Simulation } from '../../src/sim/simulation.ts'

interface Params {
  /** Events that each event schedules. */
  readonly heirs: number
  /** How much later they are due. */
  readonly delay: number
  /** Whether each event leaves a record behind. */
  readonly remembers: boolean
}

const family: Model<Params, { readonly remembered: object[] }, string> = {
  streams: [],
  start(ctx) {
    ctx.at(1, 'heir')
    return { remembered: [] }
  },
  handle(world, event, ctx) {
    if (event !== 'heir') return
    for (let i = 0; i < ctx.params.heirs; i += 1) ctx.after(ctx.params.delay, event)
    if (ctx.params.remembers) world.remembered.push({ number: ctx.number, at: ctx.now, seen: 0, heard: 0 })
  },
}

const usual: Params = { heirs: 1, delay: 1, remembers: false }
const setup = (params: Partial<Params>) => ({ model: family, params: { ...usual, ...params }, seed: 1, parts: 0 })
const END: Position = { time: 1e9, event: Infinity }

describe('a run stops between events and reports the exceeded limit:', () => {
  test('pending events', () => {
    const simulation = new Simulation(setup({ heirs: 3 }))
    expect(simulation.advance(END)).toBe('outgrown')
    expect(simulation.excess).toBe('waiting')
    expect(simulation.snapshot().queue.events.length).toBeLessThan(300_000)
  })

  test('state size', () => {
    const simulation = new Simulation(setup({ remembers: true }))
    expect(simulation.advance(END)).toBe('outgrown')
    expect(simulation.excess).toBe('memory')
    expect(simulation.world.remembered.length).toBeLessThan(1_000_000)
  })

  test('events at one instant, which would never end', () => {
    const simulation = new Simulation(setup({ delay: 0 }))
    expect(simulation.advance(END)).toBe('outgrown')
    expect([simulation.excess, simulation.now]).toEqual(['instant', 1])
  })
})

test('a stopped run does not advance, and a replay stops at the same event', () => {
  const simulation = new Simulation(setup({ heirs: 2 }))
  const start = simulation.snapshot()
  simulation.advance(END)
  const { position } = simulation
  expect([simulation.advance(END), simulation.position]).toEqual(['outgrown', position])
  simulation.restore(start)
  while (simulation.advance(END, { events: 1000 }) === 'behind');
  expect([simulation.excess, simulation.position]).toEqual(['waiting', position])
})

test('a run rolls back to half of the limit and continues after a setting change', () => {
  const run = new SeekableRun(setup({ heirs: 2 }), [])
  expect(run.seek(END)).toBe('outgrown')
  const outgrown = run.simulation.position
  run.rollBackToSafeCheckpoint()
  expect(run.simulation.number).toBeGreaterThan(outgrown.event / 8)
  expect(run.simulation.number).toBeLessThan(outgrown.event / 1.5)
  run.act({ set: { heirs: 0 } })
  expect(run.seek(END)).toBe('arrived')
})

test('idle periods advance in chunks, because they can span millions of samples', () => {
  const quiet = { ...setup({ delay: 1e10 }), every: 100 }
  const simulation = new Simulation(quiet)
  let sampled = 0
  let asked = 0
  simulation.observer = {
    sampled() {
      sampled += 1
    },
  }
  const expired = (): boolean => {
    asked += 1
    return asked % 10 === 0
  }
  const end = { time: 1e8, event: Infinity }
  expect(simulation.advance(end, { events: Infinity, expired })).toBe('behind')
  expect(simulation.now).toBeLessThan(1e7)
  while (simulation.advance(end, { events: Infinity, expired }) === 'behind');
  expect([simulation.position, sampled]).toEqual([{ time: 1e8, event: 1 }, 1e6])
  const straight = new Simulation(quiet)
  straight.advance(end)
  expect(simulation.stateHash()).toBe(straight.stateHash())
})
