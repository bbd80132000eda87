import { expect, test } from 'vitest'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { codeScenario } from '../../../src/course/model/task-run.ts'
import { startRun } from '../../../src/experiment/condition.ts'
import { circuitBreaker } from '../../../src/labs/circuit-breaker/lab.ts'
import type { BreakerWorld } from '../../../src/labs/circuit-breaker/model/world.ts'
import { readSystem } from '../../../src/labs/circuit-breaker/view/data.ts'
import { answers } from '../../tasks/code/answers/circuit-breaker.ts'
import { describeCodingTask } from '../../tasks/coding-contract.ts'

const { alternative, timestamps } = answers

await describeCodingTask(circuitBreaker, {
  answers,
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
    'Reset does nothing': {
      replace: ['{ this.restart(null) }', '{}'],
      rule: 'reset',
      says: /Restore breaker called override/,
    },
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
