import { describe, expect, test } from 'vitest'
import { backOffDefaults, createBackOff, getRestartDelay, recordRestart } from '../../../src/engines/health/back-off.ts'
import { createContainer, earliestStartTime } from '../../../src/engines/health/container.ts'
import { exitContainer, startContainer } from '../../../src/engines/health/kubelet.ts'
import { probesOf } from './kubelet-harness.ts'

describe('restart backoff', () => {
  /** Returns the restart delays of a container that runs for `ran` each time. */
  const waits = (ran: number, count: number, config = backOffDefaults): readonly number[] => {
    const backOff = createBackOff(0)
    let now = 0
    return Array.from({ length: count }, () => {
      const exited = now + ran
      const wait = getRestartDelay(backOff, exited)
      now = exited + wait
      recordRestart(backOff, config, exited, now)
      return wait / 1000
    })
  }

  test('is zero, then 10 s, doubling up to 300 s', () => {
    expect(waits(1000, 9)).toEqual([0, 10, 20, 40, 80, 160, 300, 300, 300])
  })

  test('resets only after strictly more than 10 minutes of uptime', () => {
    expect(waits(600_000, 3)).toEqual([0, 10, 20])
    expect(waits(600_001, 3)).toEqual([0, 0, 0])
  })

  test('resets after the same uptime with a lower maximum', () => {
    const config = { initial: 2000, max: 8000 }
    expect(waits(600_000, 3, config)).toEqual([0, 2, 4])
    expect(waits(600_001, 3, config)).toEqual([0, 0, 0])
  })

  test('expires exactly at its deadline', () => {
    const config = probesOf({})
    const container = createContainer(0, config, 0)
    const crash = (now: number) => {
      startContainer(container, config, now)
      exitContainer(container, config, now + 100)
    }
    crash(0)
    crash(100)
    expect(earliestStartTime(container)).toBe(10_200)
    expect(startContainer(container, config, 10_199)).toBe(false)
    expect(startContainer(container, config, 10_200)).toBe(true)
  })
})
