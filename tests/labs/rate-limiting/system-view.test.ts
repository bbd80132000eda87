import { expect, test } from 'vitest'
import { selectCaption } from '../../../src/contract/caption.ts'
import { labOf } from '../../../src/contract/derive.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import { rateLimiting } from '../../../src/labs/rate-limiting/lab.ts'
import type { LimiterParams } from '../../../src/labs/rate-limiting/params/index.ts'
import { readSystem } from '../../../src/labs/rate-limiting/view/data.ts'
import { runnerOf } from '../runner.ts'
import { begin, play } from './run.ts'

const bucket = { focus: 'tokenBucket', pattern: 'none', background: 0, backendLimit: 20 } as const

function afterBurst(set: Partial<LimiterParams>, user = 1) {
  const run = play(begin({ ...bucket, ...set }, [{ at: 5000, do: 'burst', with: { calls: 30, user } }]), 5500)
  return {
    ...readSystem(run.world, run.params, run.now),
    overload: rateLimiting.probes['overload']!.read(run.world, run.params, run.now),
    caption: selectCaption(rateLimiting, createRunState(rateLimiting, run as never) as never).text,
  }
}

test('calls beyond the backend’s capacity overload it', () => {
  expect(afterBurst({ capacity: 25 })).toMatchObject({ overload: 5, isUnlimited: false })
  expect(afterBurst({ capacity: 1000, refill: 1000 }).caption).toMatch(/overloaded.*no limit/)
  expect(afterBurst({ capacity: 20 }).overload).toBe(0)
  expect(afterBurst({ capacity: 25, backendLimit: 0 }).overload).toBe(0)
})

test('the backend’s load falls once a burst has left the window, and its peak stays', () => {
  expect(afterBurst({ window: 1000 })).toMatchObject({ received: 10, rows: { 0: { peak: 10 } } })
  expect(afterBurst({ window: 500 })).toMatchObject({ received: 0, rows: { 0: { peak: 10 } } })
})

test('the backend’s load includes the calls from before a change of settings', () => {
  const acts = [
    { at: 5000, do: 'burst', with: { calls: 4 } },
    { at: 5100, set: { capacity: 50 } },
    { at: 5200, do: 'burst', with: { calls: 3 } },
  ]
  const { now, params, world } = play(begin({ ...bucket, window: 1000 }, acts), 5500)
  expect(readSystem(world, params, now).received).toBe(7)
})

test('rejections are attributed to their sender', () => {
  expect(afterBurst({ users: 2 }, 2).senders).toMatchObject([
    { allowed: 0, rejected: 0, rejectedRate: 0 },
    { allowed: 10, rejected: 20, rejectedRate: 20, isUnderLimit: false },
  ])
})

test('a sender whose mean rate is below the refill rate is under the limit', () => {
  expect(afterBurst({ refill: 10 }).senders).toMatchObject([{ rejected: 20, isUnderLimit: true }])
})

test('a sender whose request rate has just risen above the refill rate is not under the limit', () => {
  const run = play(begin({ ...bucket, background: 2, refill: 4 }, [{ at: 20_000, set: { background: 40 } }]), 20_600)
  const { isUnderLimit, meanRate, rejected } = readSystem(run.world, run.params, run.now).senders[0]!
  expect(rejected).toBeGreaterThan(0)
  expect(meanRate).toBeLessThan(4)
  expect(isUnderLimit).toBe(false)
})

test('a user’s limiter is drawn in place of the built-in one before its first call', () => {
  const lab = labOf(rateLimiting, { design: rateLimiting.designSlot!.empty }) as typeof rateLimiting
  const run = runnerOf(lab, lab.model).play(0, bucket)
  expect(readSystem(run.world, run.params, run.now)).toMatchObject({ hasBuckets: false, rows: [{ level: NaN }] })
})

test('the calls that a user’s limiter decides travel along the road', () => {
  const lab = labOf(rateLimiting, { design: rateLimiting.designSlot!.empty }) as typeof rateLimiting
  const run = runnerOf(lab, lab.model).play(3000, { ...bucket, background: 5 })
  const { allowed, allowedCalls, rejected, rejectedCalls } = readSystem(run.world, run.params, run.now).senders[0]!
  expect(allowed + rejected).toBeGreaterThan(0)
  expect([allowedCalls.length, rejectedCalls.length]).toEqual([allowed, rejected])
})

test('the hybrid limiter shows which of its three limits ran out', () => {
  const { limits } = afterBurst({ focus: 'hybrid', hybridBurst: 50, hybridLimit: 100, hybridAddress: 20 })
  expect(limits.slice(1)).toMatchObject([
    { name: 'Sustained', level: 80 },
    { name: 'IP', level: 0 },
  ])
})

test('the caption is about the limiter in the picture when it is not among the compared ones', () => {
  const bursts = [4900, 5100].map((at) => ({ at, do: 'burst', with: { calls: 30, user: 1 } }))
  const run = play(
    begin({ ...bucket, backendLimit: 0, focus: 'gcra', showGcra: false, showFixedWindow: true }, bursts),
    5500,
  )
  const { text } = selectCaption(rateLimiting, createRunState(rateLimiting, run as never) as never)
  expect(text).toContain('GCRA allowed')
  expect(text).not.toContain('fixed window')
})

test('a token falls whenever the refill completes one, until the bucket is full', () => {
  const fallen = (capacity: number) => afterBurst({ capacity, refill: 10 }).refills.map(([, , at]) => at)
  expect(fallen(10)).toEqual([5500, 5400, 5300, 5200, 5100])
  expect(fallen(2)).toEqual([5200, 5100])
})

test('a sliding log shows the allowed calls of its window, and a fixed window the time to its reset', () => {
  expect(afterBurst({ focus: 'slidingLog', limit: 3, window: 2000 }).ages).toEqual([500, 500, 500])
  expect(afterBurst({ focus: 'slidingLog', limit: 3, window: 500 }).ages).toEqual([])
  expect(afterBurst({ focus: 'fixedWindow', window: 4000 })).toMatchObject({ ages: undefined, untilBoundary: 2500 })
})
