import { expect, test } from 'vitest'
import { probes } from '../../../src/labs/distributed-lock/probes.ts'
import { BLOCKED, ORPHANED, STALE_VALUE } from '../../../src/labs/distributed-lock/view/data/harm.ts'
import { readLockSystem } from '../../../src/labs/distributed-lock/view/data/system.ts'
import { readHolders } from '../../../src/labs/distributed-lock/view/data/timeline.ts'
import { type LockRun, preset, runLab } from './run.ts'

const crashed = (acquireTimeout: number): LockRun =>
  runLab({ ttl: 600_000, acquireTimeout }, [{ at: 2000, do: 'crash' }], 10_000)

test('the axis fits the run rather than the TTL, and shows who is blocked by a crashed holder', () => {
  const { now, params, world } = crashed(60_000)
  const { from, spans, to } = readHolders(world, params, now)
  expect([from, to]).toEqual([0, 12_000])
  expect(spans.filter(({ kind }) => kind === ORPHANED)).toMatchObject([{ to: now }])
  expect(spans.filter(({ kind, ongoing }) => kind === BLOCKED && ongoing)).toHaveLength(params.clients)
})

test('the lock wait includes clients that are still waiting or have timed out', () => {
  const longest = ({ now, params, world }: LockRun): number => probes.longestWait.read(world, params, now)
  expect(longest(crashed(60_000))).toBeGreaterThan(7000)
  expect(longest(crashed(5000))).toBe(5000)
})

test('a stale write is drawn as an overwritten value unless fencing rejects it', () => {
  const read = ({ now, params, world }: LockRun): ReturnType<typeof readHolders> => readHolders(world, params, now)
  const unfenced = read(preset('pause', 10_000))
  expect(unfenced.staleWrite?.text).toMatch(/^Client \d overwrote client \d’s newer data$/)
  expect(unfenced.values.filter(({ kind }) => kind === STALE_VALUE)).toHaveLength(1)
  const fenced = read(preset('pause', 10_000, { fencing: 'maxSeen' }))
  expect(fenced.staleWrite?.accepted).toBe(false)
  expect(fenced.values.filter(({ kind }) => kind === STALE_VALUE)).toEqual([])
})

test.each(['anyone', 'owner'] as const)('a late release is marked only if it frees the lock: %s', (releaseBy) => {
  const isMarked = Array.from({ length: 60 }, (_, step) => 3000 + 100 * step).some((until) => {
    const { now, params, world } = runLab(
      { releaseBy, ttl: 2000, workTime: 1500 },
      [{ at: 0, do: 'loseRelease', with: { late: 3000 } }],
      until,
    )
    return readLockSystem(world, params, now).lateRelease !== undefined
  })
  expect(isMarked).toBe(releaseBy === 'anyone')
})
