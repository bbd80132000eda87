import { describe, expect, test } from 'vitest'
import { isCalm } from '../../src/contract/caption.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { sampleOf } from '../sample.ts'
import { templateLab } from '../tooling/lab-template/lab.ts'
import { SEEDS, Visit } from './first-screen.ts'
import { HintFollower } from './hint-follower.ts'

const labs: readonly AnyLab[] = [...(await loadLabs()), templateLab]
const open = (id: string) => new HintFollower(labs.find((lab) => lab.id === id)!)

const visits = SEEDS.flatMap((offset) => [0.5, 1, 2].map((pace) => ({ offset, pace })))

function expectConclusion({ progress }: HintFollower): void {
  expect(progress).toHaveProperty('conclusion', expect.stringMatching(/\d/))
  expect(progress.conclusion).not.toMatch(/NaN|Infinity|undefined|[–—]|[-−]\d/)
}

describe.each(labs.filter(({ play }) => play?.experiment))('the experiment of $id', (lab) => {
  const { steps } = lab.play!.experiment!

  test('has two to four steps, on controls of the first screen', () => {
    expect([2, 3, 4]).toContain(steps.length)
    expect(() => Visit.open(lab).followHint(steps.length)).not.toThrow()
  })

  test.each(sampleOf(visits, 1))('reaches its conclusion at pace $pace (seed offset $offset)', ({ offset, pace }) => {
    const user = new HintFollower(lab, offset).followAll(pace)
    expectConclusion(user)
    // The hint suggests Without next, which must not contradict it.
    expect(new Visit(lab, user.frame.scenario, user.second).verdict.kind).not.toBe('worse')
  })

  test.each(sampleOf([0, 1], 1))('tolerates sliders at end %i of their bounds', (end) => {
    expectConclusion(new HintFollower(lab).followAll(1, ({ to, within }) => within?.[end] ?? to))
  })
})

describe('a step', () => {
  test('notices its gesture while the run is paused, and stays until the run has shown its effect', () => {
    const user = open('circuit-breaker').make({ press: 'kill' })
    expect(user.progress).toEqual({ done: 0, isOverdue: false })
    expect(isCalm(user.wait(2).frame.caption)).toBe(false)
    expect(user.progress.done).toBe(0)
    expect(user.wait(5).progress).toMatchObject({ done: 1, gesture: { press: 'heal' } })
  })

  test('is ending while the run is paused on the transition that it waits for', () => {
    const user = open('circuit-breaker').make({ press: 'kill' }).wait(6).make({ press: 'heal' })
    expect(user.send({ kind: 'breakpoints', names: ['machine.closes'] }).wait(20).progress.isEnding).toBeUndefined()
    expect(user.send({ kind: 'transition', budget: Infinity }).progress.isEnding).toBe(true)
  })

  test('is asked for again if its fault ends too soon', () => {
    const user = open('split-brain').wait(3).make({ press: 'part' }).wait(1).make({ press: 'heal' })
    expect(user.wait(10).progress).toMatchObject({ done: 0, gesture: { press: 'part' }, isRepeat: true })
  })

  test('is not asked for if the user has already made its gesture', () => {
    const user = open('hysteresis').make({ set: 'level', to: 0.7 }).make({ set: 'noise', to: 0.08 })
    expectConclusion(user.wait(40))
  })

  test('asks for the choice on which the conclusion depends', () => {
    const user = open('backpressure').make({ set: 'slowdown', to: 6 }).make({ set: 'reaction', to: 'ignore' })
    expect(user.wait(20).progress).toMatchObject({ gesture: { set: 'reaction', to: 'pause' }, isRestoring: true })
  })

  test('is overdue if another setting prevents its effect', () => {
    const user = open('circuit-breaker').make({ set: 'arrivalRate', to: 0 }).followAll()
    expect(user.progress).toEqual({ done: 0, isOverdue: true })
  })
})

test('a link, a rewind and a branch each show the progress of their own instant', () => {
  const user = open('circuit-breaker').followAll()
  const { experiment, position, scenario } = user.frame
  const { second } = user
  expect(open('circuit-breaker').send({ kind: 'open', scenario, position }).progress).toEqual(experiment)
  expect(user.wait(-second).progress).toMatchObject({ done: 0, gesture: { press: 'kill' }, isRepeat: false })
  expect(user.wait(second).progress).toEqual(experiment)
  expect(user.wait(-second).make({ set: 'arrivalRate', to: 0 }).wait(second).progress.done).toBe(0)
})

test('the caption stops reporting flapping once the autoscaler has settled', () => {
  const user = open('autoscaling').followAll()
  expect(isCalm(user.frame.caption)).toBe(true)
  expect(user.wait(-10).frame.caption.kind).toBe('flapping')
})
