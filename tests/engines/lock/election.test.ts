import { describe, expect, test } from 'vitest'
import {
  type Candidate,
  checkRenewDeadline,
  kubernetesElection as config,
  createCandidate,
  desiredLeaseSpec,
  handleLeaseRead,
  handleLeaseUpdated,
  handleRequestFailure,
  isLeader,
  requestTimeout,
  shutDown,
  startCandidate,
  takeoverMargin,
  tryAcquireOrRenew,
} from '../../../src/engines/lock/election.ts'
import { createLeaseObject, type LeaseObject, updateLease } from '../../../src/engines/lock/lease-object.ts'

/** Reads the Lease, updates it if the candidate decides to, and returns the next action. */
function runAttempt(candidate: Candidate, lease: LeaseObject, now: number) {
  const order = handleLeaseRead(candidate, config, lease, 0.5, now)
  return order === 'update' ? writes(candidate, lease, now) : order
}

function writes(candidate: Candidate, lease: LeaseObject, now: number) {
  const taken = updateLease(lease, desiredLeaseSpec(candidate, config), candidate.version, now)
  return taken
    ? handleLeaseUpdated(candidate, config, lease, now)
    : handleRequestFailure(candidate, config, 'conflict', 0.5, now)
}

/** Client 1 became leader at time 0 and renewed. Client 2 observed this at 100 ms. */
function withLeader() {
  const lease = createLeaseObject()
  const leader = createCandidate(1)
  const other = createCandidate(2)
  startCandidate(leader, 1, 0)
  expect(runAttempt(leader, lease, 0)).toBe('update')
  expect(writes(leader, lease, 0)).toBe('wait')
  startCandidate(other, 2, 100)
  expect(runAttempt(other, lease, 100)).toBe('wait')
  return { lease, leader, other }
}

describe('client-go, tryAcquireOrRenew:', () => {
  test('a new leader renews immediately and then every retry period', () => {
    const { leader, lease } = withLeader()
    expect([isLeader(leader), leader.wait, lease.spec.transitions]).toEqual([true, 2000, 1])
  })

  test('a candidate takes over one lease duration after the last observed change', () => {
    const { lease, other } = withLeader()
    tryAcquireOrRenew(other, config, 15_099)
    expect(runAttempt(other, lease, 15_099)).toBe('wait')
    tryAcquireOrRenew(other, config, 15_100)
    runAttempt(other, lease, 15_100)
    expect([isLeader(other), lease.spec.client, lease.spec.transitions]).toEqual([true, 2, 2])
  })

  test('any Lease change restarts the wait', () => {
    const { leader, lease, other } = withLeader()
    tryAcquireOrRenew(leader, config, 2000)
    writes(leader, lease, 2000)
    tryAcquireOrRenew(other, config, 4000)
    runAttempt(other, lease, 4000)
    tryAcquireOrRenew(other, config, 18_999)
    expect(runAttempt(other, lease, 18_999)).toBe('wait')
    expect(isLeader(other)).toBe(false)
  })

  test('the second of two concurrent takeovers gets a version conflict', () => {
    const { lease, other } = withLeader()
    const third = createCandidate(3)
    startCandidate(third, 3, 100)
    runAttempt(third, lease, 100)
    for (const candidate of [other, third]) {
      tryAcquireOrRenew(candidate, config, 16_000)
      expect(handleLeaseRead(candidate, config, lease, 0.5, 16_000)).toBe('update')
    }
    writes(other, lease, 16_000)
    expect(writes(third, lease, 16_000)).toBe('wait')
    expect([isLeader(other), isLeader(third), lease.conflicts]).toEqual([true, false, 1])
  })
})

test.each([
  ['a millisecond before its end it is valid: the leader updates it unread', 14_999, 'update'],
  ['at its end it is over: the leader reads first', 15_000, 'read'],
])('client-go, isLeaseValid (observedTime + duration > now): %s', (_, later, order) => {
  const { leader } = withLeader()
  const long = { ...config, renewDeadline: 14_000 }
  expect(tryAcquireOrRenew(leader, long, later)).toBe(order)
})

test('client-go, isLeaseValid: candidates use the duration stored in the Lease', () => {
  const { lease, other } = withLeader()
  const hasty = { ...config, leaseDuration: 5000, renewDeadline: 4000 }
  tryAcquireOrRenew(other, hasty, 15_099)
  expect(handleLeaseRead(other, hasty, lease, 0.5, 15_099)).toBe('wait')
  tryAcquireOrRenew(other, hasty, 15_100)
  expect(handleLeaseRead(other, hasty, lease, 0.5, 15_100)).toBe('update')
})

describe('client-go, renew:', () => {
  test('the leader stops one renew deadline after its first failed attempt', () => {
    const { leader } = withLeader()
    tryAcquireOrRenew(leader, config, 2000)
    expect(handleRequestFailure(leader, config, 'silent', 0, 7000)).toBe('read')
    expect(checkRenewDeadline(leader, config, 11_999)).toBe('wait')
    expect(checkRenewDeadline(leader, config, 12_000)).toBe('end')
    expect(isLeader(leader)).toBe(false)
  })

  test('a replaced leader keeps working until its renew deadline', () => {
    const { leader, lease, other } = withLeader()
    tryAcquireOrRenew(other, config, 16_000)
    runAttempt(other, lease, 16_000)
    expect(tryAcquireOrRenew(leader, config, 30_000)).toBe('read')
    expect(runAttempt(leader, lease, 30_000)).toBe('wait')
    expect([isLeader(leader), isLeader(other)]).toEqual([true, true])
    expect(tryAcquireOrRenew(leader, config, 40_000)).toBe('end')
  })

  test('ReleaseOnCancel lets a successor take over immediately', () => {
    const { leader, lease, other } = withLeader()
    expect(shutDown(leader, { ...config, releaseOnCancel: true })).toBe('read')
    expect(runAttempt(leader, lease, 3000)).toBe('end')
    tryAcquireOrRenew(other, config, 4000)
    runAttempt(other, lease, 4000)
    expect(isLeader(other)).toBe(true)
  })
})

test.each([
  [0, 2000],
  [0.5, 3200],
  [1, 4400],
])('client-go, JitterFactor 1.2: random value %d gives a delay of %d ms', (randomValue, wait) => {
  const candidate = createCandidate(1)
  startCandidate(candidate, 1, 0)
  handleRequestFailure(candidate, config, 'silent', randomValue, 0)
  expect(candidate.wait).toBeCloseTo(wait)
})

test.each([
  [15_000, 10_000, 2000, 3000],
  [137_000, 107_000, 26_000, 4000],
  [100_000, 90_000, 20_000, -10_000],
  [15_000, 15_000, 2000, -2000],
  [15_000, 2400, 2000, 10_600],
])(
  'client-go, NewLeaderElector: %d / %d / %d ms has a takeover margin of %d ms',
  (leaseDuration, renewDeadline, retryPeriod, spare) => {
    const durations = { ...config, leaseDuration, renewDeadline, retryPeriod }
    expect(takeoverMargin(durations)).toBe(spare)
  },
)

test('client-go, NewFromKubeconfig: a request may take half the renew deadline, and at least a second', () => {
  expect(requestTimeout(config)).toBe(5000)
  expect(requestTimeout({ ...config, renewDeadline: 1500 })).toBe(1000)
})
