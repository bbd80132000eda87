import { describe, expect, test } from 'vitest'
import { hasBeenTaken } from '../../src/app/diagram/last-taken.ts'
import { isTabInactive, listActivatingSettings } from '../../src/contract/display/layout.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { ParamValues } from '../../src/contract/param.ts'
import { labIds, loadLabCore } from '../../src/labs/catalog.ts'
import { HintFollower } from '../conclusions/hint-follower.ts'
import { drag, type Gesture, openPlay, playParams, playScenario, playUntil } from '../contract/play-session.ts'
import { startRun } from '../contract/running.ts'

/** Seconds of playback: when the user first acts, and how long they watch after their last gesture. */
const HINT_AT = 2
const WATCHED = 18

/** An arrow of the tab's diagram, or what the data of its view contains. */
type Sign = string | RegExp

interface Expectation {
  /** What the trouble makes the tab show. */
  readonly shows: Sign
  /** The hint does not cause that, so the tab must offer what does. */
  readonly byOffer?: true
}

/** For each exercise, its three tabs. */
const exercises: Record<string, Record<string, Expectation>> = {
  'circuit-breaker': {
    machine: { shows: 'opens' },
    flow: { shows: 'limitReached' },
    threads: { shows: 'stamps' },
  },
  'rate-limiting': {
    side: { shows: /"refused":[1-9]/ },
    bucket: { shows: 'refuses' },
    gates: { shows: 'denies' },
  },
  'distributed-lock': {
    acquisition: { shows: 'retry', byOffer: true },
    life: { shows: 'expires' },
    fencing: { shows: /stale/ },
  },
  backpressure: {
    machine: { shows: 'presses' },
    flow: { shows: 'yellow' },
    outbound: { shows: 'slowsDown', byOffer: true },
  },
  autoscaling: {
    decision: { shows: 'applies' },
    machine: { shows: 'added' },
    matrix: { shows: /"outcome":"applied"/ },
  },
  gossip: {
    spread: { shows: /"lost":[1-9]/ },
    merge: { shows: /"state":"dead"/ },
    detection: { shows: /"state":"dead"/ },
  },
  'health-checks': {
    flow: { shows: 'silent' },
    check: { shows: 'timesOut' },
    dashboard: { shows: /"rotation":"out"/ },
  },
}

const labs: readonly AnyLab[] = await Promise.all(labIds.slice(0, 7).map((id) => loadLabCore(id)))

/** The settings that choosing a tab in Play changes. */
const activate = (lab: AnyLab, key: string): ParamValues =>
  Object.fromEntries(listActivatingSettings(lab, key, playParams(lab)))

/** Plays with a tab open until a while after the last gesture. Returns whether it showed the sign, and what it offers. */
function watch(lab: AnyLab, key: string, sign: Sign, ...gestures: readonly (readonly [number, Gesture])[]) {
  const scenario = playScenario(lab, activate(lab, key), ...gestures)
  const run = startRun(lab, scenario)
  const view = lab.views?.find((candidate) => candidate.key === key)
  let isShown = false
  for (let second = 0.5; second <= (gestures.at(-1)?.[0] ?? HINT_AT) + WATCHED; second += 0.5) {
    const { now, params, tally, world } = playUntil(lab, run, second)
    isShown ||=
      typeof sign === 'string'
        ? tally.counts[lab.partRegistry.names.indexOf(`${key}.${sign}`)]! > 0
        : sign.test(JSON.stringify(view!.read(world, params as never, now)))
  }
  return { isShown }
}

describe.each(labs.map((lab) => [lab.id, lab] as const))('%s', (id, lab) => {
  const tabs = exercises[id]!
  const followHint = new HintFollower(lab).followAll().gestures

  test('has the three tabs of its exercise', () => {
    expect(Object.keys(tabs)).toEqual(lab.layout.exercise)
  })

  test.each(Object.keys(tabs))('%s draws the mechanism that runs, whichever is selected', (key) => {
    const diagram = lab.diagrams.find((candidate) => candidate.key === key)
    for (const { params: own } of lab.presets) {
      const before = { ...playParams(lab), ...own }
      const params = { ...before, ...Object.fromEntries(listActivatingSettings(lab, key, before)) }
      expect(isTabInactive(lab, key, params)).toBe(false)
      expect(diagram?.isUnlogged?.(params as never)).not.toBe(true)
    }
  })

  test.each(Object.entries(tabs))(
    '%s moves under the hint, or under the fault that it offers',
    (key, { shows, byOffer }) => {
      const calm = watch(lab, key, shows)
      const hinted = watch(lab, key, shows, ...followHint)
      expect(calm.isShown).toBe(false)
      expect(hinted.isShown).toBe(!byOffer)
    },
  )
})

test('health checks reports only the states from which an arrow was taken', () => {
  const lab = labs.find(({ id }) => id === 'health-checks')!
  const { now, params, world } = playUntil(lab, openPlay(lab, {}, [HINT_AT, drag(lab, 'hungShare', 0.5)]), 8)
  const sourcesOf = (name: string) =>
    lab.diagrams.find(({ key }) => key === name)!.highlight(world, params as never, now).sources
  // Readiness fails first, so no pod is killed while it is Ready.
  expect(sourcesOf('container')).toEqual({ livenessKills: ['unready'] })
  expect(sourcesOf('check')?.['repeats']).toEqual(['timeout', 'success'])
  const lines = ['ready', 'unready'].map((from) => ({ from, keys: ['livenessKills'] }))
  expect(lines.map((line) => hasBeenTaken(line, sourcesOf('container')))).toEqual([false, true])
})
