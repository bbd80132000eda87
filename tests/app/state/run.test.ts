import { beforeEach, expect, test } from 'vitest'
import { addActs, changeAction, removeAction } from '../../../src/app/features/play/plan/actions.ts'
import type { SimulationClient } from '../../../src/app/state/run/frame-scheduler.ts'
import {
  goToEnd,
  nextTransition,
  pause,
  pauseAndWait,
  play,
  previousTransition,
  restoreBranch,
  seek,
  setSpeed,
  stepEvents,
} from '../../../src/app/state/run/playback.ts'
import { takePlayer } from '../../../src/app/state/run/player.ts'
import {
  openPreset,
  openScenario,
  redo,
  restartRun,
  setParam,
  triggerAction,
  undo,
} from '../../../src/app/state/run/run.ts'
import {
  connectSimulation,
  refreshFrameDetail,
  runBackgroundJob,
} from '../../../src/app/state/run/simulation-connection.ts'
import { showNotice, useSession } from '../../../src/app/state/session/session.ts'
import type { Command, Frame } from '../../../src/worker/protocol.ts'
import { Session } from '../../../src/worker/session.ts'
import { doorLab as lab } from '../../worker/door.ts'

const other: typeof lab = { ...lab, id: 'gate' }

const calls: ((wall: number) => void)[] = []
let wall = 0
let failing = false
let silent = false
/** While true, a new worker fails to load, and stays broken. */
let blocked = false
/** Added to the worker's clock at each reading, so that every budget expires. */
let slowdown = 0

function connect(): SimulationClient {
  let lost = 0
  const session = new Session([lab, other], () => {
    lost += slowdown
    return performance.now() + lost
  })
  let id = 0
  const isBroken = blocked
  return {
    send: (command: Command, detail): Promise<Frame> => {
      if (isBroken) return Promise.reject(new Error('the worker did not load'))
      if (silent) {
        silent = false
        return new Promise(() => undefined)
      }
      if (failing) {
        failing = false
        return Promise.reject(new Error('the worker stopped'))
      }
      id += 1
      return Promise.resolve(session.handle({ ...command, id, ...(detail && { detail }) }))
    },
    run: () => Promise.reject(new Error('no jobs here')),
    close: () => undefined,
  }
}

/** Fires animation frames 16 ms apart. */
async function advanceFrames(count: number): Promise<void> {
  for (let i = 0; i < count; i += 1) {
    wall += 16
    for (const call of calls.splice(0)) call(wall)
    await new Promise((resolve) => setImmediate(resolve))
  }
}

const state = () => useSession.getState()
const time = (): number => state().frame?.position.time ?? Number.NaN

const known = () => ({ params: state().frame?.params, acts: state().frame?.scenario.acts.length })

connectSimulation(connect, (call) => void calls.push(call))

beforeEach(async () => {
  useSession.setState({ lab: undefined, frame: undefined, notices: [], past: [], future: [], playing: false, speed: 1 })
  void openPreset(lab)
  pause()
  await advanceFrames(4)
})

test('playing moves virtual time by wall time times speed', async () => {
  setSpeed(10)
  play()
  await advanceFrames(51)
  expect(time()).toBeGreaterThan(7000)
  expect(time()).toBeLessThan(9000)
})

test('pausing stops the run and refreshes details for its position', async () => {
  play()
  await advanceFrames(20)
  pause()
  await advanceFrames(5)
  const held = time()
  await advanceFrames(5)
  expect(time()).toBe(held)
  expect(calls).toHaveLength(0)
  expect(state().detail?.spans.every(({ from }) => from <= held)).toBe(true)
})

test('the notice that there is no previous transition lasts until the run moves', async () => {
  previousTransition()
  await advanceFrames(5)
  expect(state().notices).toMatchObject([{ title: 'No previous transition.' }])
  seek(2000)
  await advanceFrames(5)
  expect(state().notices).toEqual([])
})

test('stepping back undoes a step', async () => {
  seek(2000)
  await advanceFrames(5)
  const before = state().frame?.position.event ?? 0
  stepEvents(1)
  await advanceFrames(5)
  expect(state().frame?.position.event).toBe(before + 1)
  stepEvents(-1)
  await advanceFrames(5)
  expect(state().frame?.position.event).toBe(before)
})

test('steps within one frame add up', async () => {
  seek(2000)
  await advanceFrames(5)
  const before = state().frame!.position.event
  for (const count of [-1, -1, -1, 1]) stepEvents(count)
  await advanceFrames(10)
  expect(state().frame?.position.event).toBe(before - 2)
})

test.each([
  ['an event', () => stepEvents(1)],
  ['a transition', previousTransition],
])('a step of %s starts from the position at which a run is still opening', async (_, step) => {
  setParam('rate', 100)
  await advanceFrames(4)
  const { scenario } = state().frame!
  const open = () => openScenario(scenario, false, { position: { time: 20_000, event: Infinity } })
  open()
  await advanceFrames(20)
  const before = state().frame!.position
  step()
  await advanceFrames(20)
  const expected = state().frame!.position
  expect(expected).not.toEqual(before)
  slowdown = 100
  open()
  await advanceFrames(1)
  const opening = time()
  step()
  slowdown = 0
  await advanceFrames(20)
  expect(opening).toBeLessThan(19_000)
  expect(state().frame?.position).toEqual(expected)
})

test('a step that waits for a run is dropped if another run opens', async () => {
  const { scenario } = state().frame!
  openScenario(scenario, false, { position: { time: 20_000, event: Infinity } })
  stepEvents(1)
  openScenario(scenario, false, { position: { time: 1000, event: Infinity } })
  await advanceFrames(20)
  expect(time()).toBe(1000)
})

test('steps that follow a step back in progress start from its target', async () => {
  setParam('rate', 100)
  seek(20_000)
  await advanceFrames(20)
  const before = state().frame!.position.event
  slowdown = 100
  stepEvents(-1)
  await advanceFrames(1)
  const replaying = state().frame!
  stepEvents(-1)
  await advanceFrames(1)
  slowdown = 0
  await advanceFrames(20)
  expect(replaying.position.event).toBeLessThan(before - 1)
  expect(state().frame?.position.event).toBe(before - 2)
})

test('a slider drag produces one action and one undo step', async () => {
  seek(1000)
  await advanceFrames(5)
  for (const rate of [20, 30, 40]) {
    setParam('rate', rate)
    await advanceFrames(1)
  }
  await advanceFrames(5)
  expect(known()).toMatchObject({ params: { rate: 40 }, acts: 1 })
  expect(state().past).toHaveLength(1)
})

test('undo returns to before a change, and redo reapplies it', async () => {
  seek(1000)
  await advanceFrames(5)
  setParam('rate', 40)
  await advanceFrames(5)
  seek(5000)
  await advanceFrames(5)
  const after = state().frame?.counts.slice()
  undo()
  await advanceFrames(5)
  expect(time()).toBe(1000)
  expect(known()).toMatchObject({ params: { rate: 10 }, acts: 0 })
  redo()
  await advanceFrames(5)
  expect(time()).toBe(5000)
  expect(state().frame?.counts).toEqual(after)
})

test('an action before the first frame can be undone', async () => {
  useSession.setState({ lab: undefined, frame: undefined })
  void openPreset(lab)
  void triggerAction('oil')
  await advanceFrames(5)
  expect(known()).toMatchObject({ acts: 1 })
  undo()
  await advanceFrames(5)
  expect(known()).toMatchObject({ acts: 0 })
})

test('a branch discarded by a change in the past can be restored', async () => {
  seek(8000)
  await advanceFrames(5)
  const end = state().frame?.end
  seek(3000)
  await advanceFrames(5)
  void triggerAction('oil')
  await advanceFrames(5)
  expect(state().frame?.abandoned).toEqual(end)
  void restoreBranch()
  await advanceFrames(5)
  expect(state().frame?.abandoned).toBeUndefined()
  goToEnd()
  await advanceFrames(5)
  expect(state().frame?.position).toEqual(end)
})

test('restarting keeps the settings and drops the actions', async () => {
  seek(2000)
  await advanceFrames(5)
  setParam('rate', 33)
  void triggerAction('oil')
  await advanceFrames(6)
  restartRun()
  pause()
  await advanceFrames(6)
  expect(known()).toMatchObject({ params: { rate: 33 }, acts: 0 })
  expect(time()).toBeLessThan(200)
})

test('a structural setting restarts the run and keeps the actions', async () => {
  seek(2000)
  await advanceFrames(5)
  void triggerAction('oil')
  await advanceFrames(5)
  setParam('doors', 3)
  await advanceFrames(6)
  expect(known()).toMatchObject({ params: { doors: 3 }, acts: 1 })
  expect(time()).toBe(0)
})

test('a failed worker restarts at the same position, with a notice', async () => {
  seek(4000)
  await advanceFrames(5)
  const before = state().frame
  failing = true
  stepEvents(1)
  await advanceFrames(6)
  expect(state().notices).toHaveLength(1)
  expect(state().frame?.position).toEqual(before?.position)
  expect(state().frame?.counts).toEqual(before?.counts)
})

test('an unresponsive worker restarts at the same position, with a notice', async () => {
  seek(4000)
  await advanceFrames(5)
  const before = state().frame
  silent = true
  stepEvents(1)
  await advanceFrames(700)
  expect(state().notices.map(({ title, lines }) => [title, ...lines])).toEqual([
    ['The simulation failed and was restarted from its last position.', 'The worker did not respond for 10 s.'],
  ])
  expect(state().frame?.counts).toEqual(before?.counts)
  stepEvents(1)
  await advanceFrames(5)
  expect(state().frame?.position.event).toBe((before?.position.event ?? 0) + 1)
})

test('pausing during a long seek stops at the position reached', async () => {
  seek(1e10)
  await advanceFrames(4)
  expect(state().frame?.underway?.share).toBeGreaterThan(0)
  pause()
  await advanceFrames(3)
  const held = time()
  expect(state().frame?.underway).toBeUndefined()
  await advanceFrames(3)
  expect(time()).toBe(held)
  expect(held).toBeLessThan(1e10)
})

test('sharing during a long seek gives the digest of the position reached', async () => {
  seek(1e10)
  await advanceFrames(1)
  const held = pauseAndWait()
  await advanceFrames(5)
  expect((await held).digest).toMatch(/^[0-9a-f]{16}$/)
})

test('a startup failure is reported once and can be retried', async () => {
  failing = true
  void openPreset(other)
  await advanceFrames(4)
  expect(state().frame).toBeUndefined()
  const [told] = state().notices
  expect(told).toMatchObject({ title: 'The simulation could not be started.', lines: ['the worker stopped'] })
  told?.actions.find(({ label }) => label === 'Try again')?.run()
  await advanceFrames(4)
  expect(state().frame?.scenario.lab).toBe('gate')
})

test('a retry does not use a worker that a job started while the fault lasted', async () => {
  failing = true
  blocked = true
  void openPreset(other)
  await advanceFrames(4)
  void runBackgroundJob({ kind: 'sweep' } as never, () => undefined, new AbortController().signal).catch(
    () => undefined,
  )
  blocked = false
  state()
    .notices[0]?.actions.find(({ label }) => label === 'Try again')
    ?.run()
  await advanceFrames(4)
  expect(state().frame?.scenario.lab).toBe('gate')
})

test('a startup error is dismissed once another run starts', async () => {
  failing = true
  void openPreset(other)
  await advanceFrames(4)
  refreshFrameDetail()
  await advanceFrames(4)
  expect(state().notices.map(({ lines }) => lines)).toEqual([['the worker stopped']])
  void openPreset(lab)
  await advanceFrames(4)
  expect(state().notices).toEqual([])
})

test('drops an in-flight frame from the previous lab', async () => {
  play()
  await advanceFrames(3)
  wall += 16
  for (const call of calls.splice(0)) call(wall)
  const shown: unknown[] = []
  const stop = useSession.subscribe(({ lab: at, frame }) => {
    if (at === other && frame) shown.push(frame.scenario.lab)
  })
  void openPreset(other)
  await advanceFrames(5)
  stop()
  expect(new Set(shown)).toEqual(new Set(['gate']))
})

test('rewinds to a pause point that was passed before it was computed', async () => {
  stepEvents(2)
  await advanceFrames(4)
  const moment = state().frame!.position
  setSpeed(100)
  play()
  await advanceFrames(20)
  takePlayer('scenario').pauseAtEach([{ position: moment }])
  await advanceFrames(6)
  expect(state().playing).toBe(false)
  expect(state().frame?.position.event).toBe(moment.event)
})

test('an action that takes over a scenario on a slow device happens at the position on screen', async () => {
  setParam('rate', 1000)
  await advanceFrames(4)
  addActs([{ at: 50_000, do: 'oil' }])
  await advanceFrames(4)
  seek(20_000)
  await advanceFrames(20)
  takePlayer('scenario').pauseAtEach([{ position: { time: 60_000, event: Infinity } }])
  slowdown = 100
  void triggerAction('oil')
  await advanceFrames(10)
  slowdown = 0
  expect(state().frame?.scenario.acts.map(({ at }) => at)).toEqual([20_000])
})

test('the chart of a whole run does not widen with the speed', async () => {
  useSession.setState({ whole: true })
  setSpeed(1000)
  await advanceFrames(4)
  const { view } = state()
  useSession.setState({ whole: false })
  expect(view.to).toBeLessThan(60_000)
})

test('a scheduled action fires on time and survives earlier actions, and each edit is one undo step', async () => {
  const planned = { at: 5000, set: { rate: 40 } }
  const times = () => state().frame?.scenario.acts.map(({ at }) => at)
  const { params } = known()
  const steps: readonly [() => unknown, readonly number[], unknown][] = [
    [() => seek(2000), [], params?.['rate']],
    [() => addActs([planned]), [5000], params?.['rate']],
    [() => triggerAction('oil'), [2000, 5000], params?.['rate']],
    [() => changeAction('rate 1', { start: 1000, end: undefined }), [1000, 2000], 40],
    [() => removeAction('oil 1'), [1000], 40],
    [() => removeAction('rate 1'), [], params?.['rate']],
    [undo, [1000], 40],
  ]
  for (const [step, acts, rate] of steps) {
    step()
    await advanceFrames(5)
    expect([time(), times(), known().params?.['rate']]).toEqual([2000, acts, rate])
  }
})

test('restarting ignores setting changes that were scheduled but not reached', async () => {
  const before = known()
  addActs([{ at: 5000, set: { rate: 40 } }])
  await advanceFrames(5)
  restartRun()
  pause()
  await advanceFrames(5)
  expect(known()).toEqual(before)
})

test('a step withdraws the notice of an earlier one, and no other notice that starts with the same words', async () => {
  void openPreset(lab)
  seek(0)
  await advanceFrames(4)
  previousTransition()
  await advanceFrames(4)
  const [stayed] = useSession.getState().notices
  expect(stayed?.key).toBe('stop')
  showNotice(stayed!.title, ['Another notice'])
  nextTransition()
  expect(useSession.getState().notices).toMatchObject([{ lines: ['Another notice'] }])
})
