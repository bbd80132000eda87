import { expect, test } from 'vitest'
import type { PlannedAct } from '../../../src/contract/lesson.ts'
import { startRun } from '../../../src/experiment/condition.ts'
import { circuitBreaker } from '../../../src/labs/circuit-breaker/lab.ts'
import type { BreakerWorld } from '../../../src/labs/circuit-breaker/model/world.ts'
import { readSystem } from '../../../src/labs/circuit-breaker/view/data.ts'
import { codeScenario } from '../../../src/scenario/task-run.ts'
import { describeCodingTask } from '../../tasks/coding-contract.ts'

/** Derives its state from the clock, gives every call its own permit, and keeps the window in a string. */
const alternative = `export class CircuitBreaker {
  openedAt = null
  history = ''
  pending = new Set()
  next = 0
  constructor(private c) {}
  get state() {
    if (this.openedAt === null) return 'closed'
    return Date.now() - this.openedAt > this.c.recoveryTimeout ? 'half-open' : 'open'
  }
  allow(now) {
    if (this.state === 'open') return
    if (this.state === 'half-open' && this.pending.size >= this.c.maxProbes) return
    this.pending.add(this.next)
    return this.next++
  }
  record(permit, outcome, now) {
    if (!this.pending.delete(permit)) return
    if (outcome === 'ignored') return
    this.history += outcome[0]
    if (this.state === 'closed') {
      const recent = this.history.slice(-this.c.windowSize)
      const failures = recent.replaceAll('s', '').length
      if (failures >= this.c.failureThreshold && recent.length >= this.c.minimumCalls) this.restart(now)
    } else if (outcome === 'failure') this.restart(now)
    else if (this.history.length >= this.c.successThreshold) this.restart(null)
  }
  override() { this.restart(null) }
  restart(openedAt) {
    this.openedAt = openedAt
    this.history = ''
    this.pending.clear()
  }
}`

/** Uses the time of a call as its permit, and a ring buffer as its window. */
const timestamps = `export class CircuitBreaker {
  constructor(config) { Object.assign(this, config); this.go('closed', -1) }
  go(state, now) { Object.assign(this, { state, since: now, ring: [], count: 0, busy: 0 }) }
  allow(now) {
    if (this.state === 'open' && now - this.since >= this.recoveryTimeout) this.go('half-open', now)
    if (this.state === 'closed' || (this.state === 'half-open' && this.busy < this.maxProbes && ++this.busy)) return now
  }
  record(sentAt, outcome, now) {
    if (sentAt < this.since || this.state === 'open') return
    this.busy--
    if (outcome === 'ignored') return
    const bad = outcome === 'failure'
    this.ring[this.count++ % this.windowSize] = bad
    if (this.state === 'half-open') {
      if (bad || this.count === this.successThreshold) this.go(bad ? 'open' : 'closed', now)
    } else if (this.count >= this.minimumCalls && this.ring.filter(Boolean).length >= this.failureThreshold) this.go('open', now)
  }
}`

await describeCodingTask(circuitBreaker, {
  alternative,
  others: [timestamps],
  bugs: {
    'every call is rejected': { replace: ["if (this.state === 'open') return", 'return'], rule: 'trip' },
    'an open breaker allows calls': { replace: ["if (this.state === 'open') return", ''], rule: 'trip' },
    'it opens one failure late': {
      replace: ['failures >=', 'failures >'],
      rule: 'trip',
      says: /^state was "closed"\. Expected "open"\. The window holds 3 failures in 5 results/,
    },
    'minimumCalls is ignored': { replace: ['>= this.c.minimumCalls', '>= 0'], rule: 'minimum' },
    'failures never expire': { replace: ['-this.c.windowSize', '0'], rule: 'window' },
    'the window is one too long': { replace: ['-this.c.windowSize', '-this.c.windowSize - 1'], rule: 'window' },
    'it never recovers': { replace: ['> this.c.recoveryTimeout', '> Infinity'], rule: 'timeout' },
    'a rejection restarts the timeout': {
      replace: ["=== 'open') return", "=== 'open') return void (this.openedAt = now)"],
      rule: 'timeout',
    },
    'one probe closes it': { replace: ['>= this.c.successThreshold', '>= 1'], rule: 'close' },
    'a failed probe keeps the old timeout': {
      replace: ["'failure') this.restart(now)", "'failure') this.restart(this.openedAt)"],
      rule: 'reopen',
    },
    'probes are unlimited': {
      replace: ['>= this.c.maxProbes', '>= Infinity'],
      rule: 'probes',
      says: /Expected undefined\. It is half-open with 2 probes in flight/,
    },
    'late results count': {
      replace: ['if (!this.pending.delete(permit)) return', 'this.pending.delete(permit)'],
      rule: 'late',
      says: /allowed before the state changed/,
    },
    'Reset does nothing': { replace: ['{ this.restart(null) }', '{}'], rule: 'reset', says: /Reset called override/ },
    'Reset keeps the window of a closed breaker': {
      replace: ['override() {', "override() { if (this.state !== 'closed')"],
      rule: 'reset',
      says: /holds 1 failure in 1 result/,
    },
    'ignored errors count': { replace: ["if (outcome === 'ignored') return", ''], rule: 'traffic' },
  },
})

function runOutage(design: string, time: number, acts?: readonly PlannedAct[]): BreakerWorld {
  const run = startRun(
    circuitBreaker,
    codeScenario(circuitBreaker, { preset: 'outage', ...(acts && { acts }) }, { design }),
  )
  run.advance({ time, event: Infinity })
  expect(run.halted).toBeUndefined()
  return run.world as BreakerWorld
}

test('correct code decides like the built-in breaker, and its states are counted', () => {
  const { audit, designSlot, totals } = runOutage(timestamps, 50_000)
  expect(designSlot?.difference).toBeUndefined()
  expect([audit.state, totals.opens]).toEqual(['closed', 1])
  expect(totals.reopens).toBeGreaterThanOrEqual(3)
})

test('Reset calls override() if the class has it', () => {
  const acts = [
    { at: 0, do: 'kill' },
    { at: 4000, do: 'reset' },
  ]
  const resettable = timestamps.replace('allow(now)', 'override(state, now) { this.go(state, now) }\n allow(now)')
  expect([timestamps, resettable].map((design) => runOutage(design, 4001, acts).audit.state)).toEqual([
    'open',
    'closed',
  ])
})

test('the picture shows an open breaker that allows calls, and never shows that for a correct one', () => {
  const leaksWith = (design: string): boolean => {
    const run = startRun(circuitBreaker, codeScenario(circuitBreaker, { preset: 'outage' }, { design }))
    return Array.from({ length: 400 }, (_, step) => 100 * step).some((time) => {
      run.advance({ time, event: Infinity })
      return readSystem(run.world as BreakerWorld, run.params as never, run.now).leaks
    })
  }
  const leaking = "export class CircuitBreaker { state = 'open'; allow() { return 1 } record() {} }"
  expect([leaking, alternative].map(leaksWith)).toEqual([true, false])
})
