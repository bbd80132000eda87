import { expect, test } from 'vitest'
import { FrameScheduler, type SchedulerHost } from '../../../src/app/state/run/frame-scheduler.ts'
import type { ChartWindow, Command, Frame } from '../../../src/worker/protocol.ts'

const window: ChartWindow = { from: 0, to: 1000, points: 10 }
const position = { time: 0, event: 0 }

interface Bench {
  readonly scheduler: FrameScheduler
  readonly sent: { readonly command: Command; readonly detail: boolean }[]
  readonly arrived: Frame[]
  /** Fires an animation frame at this wall-clock time and flushes responses. */
  readonly fireFrame: (wall: number) => Promise<void>
  readonly waiting: () => number
}

/** A scheduler with manual animation frames. `answer` supplies the client's responses. */
function bench(options: Partial<SchedulerHost> = {}, answer: (command: Command) => Partial<Frame> = () => ({})): Bench {
  const sent: Bench['sent'] = []
  const arrived: Frame[] = []
  const calls: ((wall: number) => void)[] = []
  let now = 0
  const scheduler = new FrameScheduler({
    connect: () => ({
      send: (command, detail) => {
        sent.push({ command, detail: detail !== undefined })
        return Promise.resolve({ position, behind: false, ...answer(command) } as Frame)
      },
      run: () => Promise.reject(new Error('no jobs here')),
      close: () => undefined,
    }),
    nextFrame: (call) => void calls.push(call),
    wall: () => now,
    playTo: () => undefined,
    window: () => window,
    view: () => undefined,
    onFrame: (frame) => void arrived.push(frame),
    onDisconnect: () => undefined,
    ...options,
  })
  const fireFrame = async (wall: number): Promise<void> => {
    now = wall
    for (const call of calls.splice(0)) call(wall)
    await new Promise((resolve) => setImmediate(resolve))
  }
  return { scheduler, sent, arrived, fireFrame, waiting: () => calls.length }
}

const set = (value: number): Command => ({ kind: 'act', act: { set: { rate: value } } })

test('merges setting changes within one animation frame', async () => {
  const { scheduler, sent, fireFrame } = bench()
  void scheduler.enqueue(set(1))
  void scheduler.enqueue(set(2))
  const last = scheduler.enqueue({ kind: 'act', act: { set: { loss: 0.5 } } })
  await fireFrame(16)
  expect(sent.map(({ command }) => command)).toEqual([{ kind: 'act', act: { set: { rate: 2, loss: 0.5 } } }])
  await expect(last).resolves.toMatchObject({ position })
})

test.each([
  ['shares the frame of the next step', {}, ['act', 'go']],
  ['is shown at once if it stops the run', { stop: { by: 'violation', what: 'a rule' } }, ['act']],
  ['does not rewind to a step that it has passed', { position: { time: 200, event: 3 } }, ['act']],
] as const)('a value dragged during playback %s', async (_, response, kinds) => {
  const { scheduler, sent, arrived, fireFrame } = bench(
    { isDragging: () => true, playTo: () => ({ kind: 'go', to: { time: 100, event: Infinity }, budget: 8 }) },
    () => response,
  )
  const applied = scheduler.enqueue({ kind: 'act', act: { set: { rate: 1 } }, grid: 10 })
  await fireFrame(16)
  expect(sent.map(({ command }) => command.kind)).toEqual(kinds)
  expect(arrived).toEqual([await applied])
})

test('a dragged value does not wait for a step once the run has paused', async () => {
  const { scheduler, sent, fireFrame } = bench({ isDragging: () => true })
  void scheduler.enqueue({ kind: 'act', act: { set: { rate: 1 } }, grid: 10 })
  await fireFrame(16)
  expect(sent).toMatchObject([{ command: { kind: 'act' } }])
})

test('never merges named actions', async () => {
  const { scheduler, sent, fireFrame } = bench()
  void scheduler.enqueue({ kind: 'act', act: { do: 'burst' } })
  void scheduler.enqueue({ kind: 'act', act: { do: 'burst' } })
  await fireFrame(16)
  await fireFrame(32)
  expect(sent).toHaveLength(2)
})

test('a newer seek replaces a queued one', async () => {
  const { scheduler, sent, fireFrame } = bench()
  for (const time of [100, 200, 300]) {
    void scheduler.enqueue({ kind: 'go', to: { time, event: Infinity }, jump: true, budget: 50 })
  }
  await fireFrame(16)
  expect(sent).toMatchObject([{ command: { to: { time: 300 } } }])
})

test('playback has at most one command in flight and fetches details four times per second', async () => {
  const go: Command = { kind: 'go', to: { time: 1, event: Infinity }, budget: 8 }
  const { scheduler, sent, fireFrame } = bench({ playTo: () => go })
  scheduler.wake()
  for (let wall = 16; wall <= 1016; wall += 16) await fireFrame(wall)
  expect(sent.length).toBeLessThanOrEqual(64)
  const detailed = sent.filter(({ detail }) => detail).length
  expect(detailed).toBe(4)
})

test('does not play the time during which the tab was suspended', async () => {
  const elapsed: number[] = []
  const playTo = (time: number): Command => {
    elapsed.push(time)
    return { kind: 'go', to: { time, event: Infinity }, budget: 8 }
  }
  const { scheduler, fireFrame } = bench({ playTo })
  scheduler.wake()
  await fireFrame(16)
  await fireFrame(60_016)
  expect(elapsed.at(-1)).toBe(100)
})

test('a paused run with current details requests no animation frames', async () => {
  const { scheduler, sent, fireFrame, waiting } = bench()
  scheduler.refresh()
  await fireFrame(16)
  await fireFrame(32)
  expect(sent).toEqual([{ command: { kind: 'inspect' }, detail: true }])
  expect(waiting()).toBe(0)
})

test('a paused run fetches details once after its time range changes', async () => {
  let span = window
  const arrived = (): void => {
    span = { from: 40_000, to: 60_000, points: 10 }
  }
  const { scheduler, sent, fireFrame } = bench({ window: () => span, onFrame: arrived })
  void scheduler.enqueue({ kind: 'go', to: { time: 60_000, event: 0 }, jump: true, budget: 50 })
  for (let i = 1; i < 9; i += 1) await fireFrame(i * 200)
  expect(sent.map(({ command, detail }) => [command.kind, detail])).toEqual([
    ['go', true],
    ['inspect', true],
  ])
})

test('resumes an incomplete command until it resolves', async () => {
  let left = 3
  const { scheduler, sent, fireFrame } = bench({}, () => {
    left -= 1
    return left > 0 ? { underway: { what: 'Playing' } } : {}
  })
  const arrived = scheduler.enqueue({ kind: 'go', to: { time: 9, event: Infinity }, jump: true, budget: 50 })
  for (const wall of [16, 32, 48]) await fireFrame(wall)
  expect(sent.map(({ command }) => command.kind)).toEqual(['go', 'resume', 'resume'])
  await expect(arrived).resolves.not.toHaveProperty('underway')
})

test('a new command takes priority over resuming', async () => {
  const { scheduler, sent, fireFrame } = bench({}, ({ kind }) =>
    kind === 'cancel' ? {} : { underway: { what: 'Playing' } },
  )
  const arrived = scheduler.enqueue({ kind: 'transition', budget: 50 })
  await fireFrame(16)
  void scheduler.enqueue({ kind: 'cancel' })
  for (const wall of [32, 48, 64]) await fireFrame(wall)
  expect(sent.map(({ command }) => command.kind)).toEqual(['transition', 'cancel'])
  await expect(arrived).resolves.toBeDefined()
})

test('after a failure the last good position is opened in a new connection', async () => {
  let connections = 0
  const opened: Command[] = []
  const { scheduler, fireFrame } = bench({
    connect: () => {
      connections += 1
      const broken = connections === 1
      return {
        send: (command) => {
          if (broken) return Promise.reject(new Error('the worker stopped'))
          opened.push(command)
          return Promise.resolve({ position, behind: false } as Frame)
        },
        run: () => Promise.reject(new Error('no jobs here')),
        close: () => undefined,
      }
    },
    onDisconnect: () => void scheduler.enqueue({ kind: 'inspect' }),
  })
  void scheduler.enqueue(set(1))
  await fireFrame(16)
  await fireFrame(32)
  expect(connections).toBe(2)
  expect(opened).toEqual([{ kind: 'inspect' }])
})

/** A run at 10× whose worker responds on demand. */
function slowRun() {
  const goals: number[] = []
  const state = { time: 0, playing: true }
  let give = (_: Frame): void => undefined
  const { scheduler, fireFrame } = bench({
    connect: () => ({
      send: (command) =>
        new Promise((resolve) => {
          if (command.kind === 'go') goals.push(command.to.time)
          give = resolve
        }),
      run: () => Promise.reject(new Error('no jobs here')),
      close: () => undefined,
    }),
    playTo: (elapsed) =>
      state.playing ? { kind: 'go', to: { time: state.time + 10 * elapsed, event: Infinity }, budget: 8 } : undefined,
  })
  const reach = async (time: number): Promise<void> => {
    state.time = time
    give({ position: { time, event: 0 }, behind: time !== goals.at(-1) } as Frame)
    await new Promise((resolve) => setImmediate(resolve))
  }
  scheduler.wake()
  return { goals, fireFrame, reach, state }
}

test('sends the next step immediately after a late response, except in a hidden tab', async () => {
  const { goals, fireFrame, reach } = slowRun()
  for (const wall of [16, 32, 48]) await fireFrame(wall)
  await reach(160)
  expect(goals).toEqual([160, 480])
  await reach(480)
  expect(goals).toEqual([160, 480])
})

test('catches up by at most 100 ms of wall-clock time, and not after a pause', async () => {
  const { goals, fireFrame, reach, state } = slowRun()
  await fireFrame(16)
  await reach(40)
  for (const wall of [32, 128]) await fireFrame(wall)
  await reach(50)
  expect(goals).toEqual([160, 320, 1050])
  state.playing = false
  await fireFrame(144)
  await reach(60)
  expect(goals).toHaveLength(3)
})

test.each([
  ['waits for the step interval and loses no time', false, [16, 100, 150]],
  ['does not wait while the worker is behind', true, [16, 50, 50, 150]],
])('playback %s', async (_, behind, steps) => {
  // The budget carries the elapsed time to the assertion.
  const playTo = (budget: number): Command => ({ kind: 'go', to: position, budget })
  const { scheduler, sent, fireFrame } = bench({ playTo, stepInterval: () => 100 }, () => ({ behind }))
  for (const wall of [0, 50, 100, 250]) {
    scheduler.wake()
    await fireFrame(wall)
  }
  expect(sent.map(({ command }) => command)).toEqual(steps.map(playTo))
})

test('the step after a late one comes sooner, by at most an animation frame', async () => {
  const playTo = (budget: number): Command => ({ kind: 'go', to: position, budget })
  const { scheduler, sent, fireFrame } = bench({ playTo, stepInterval: () => 100 })
  for (const wall of [0, 150, 200, 234]) {
    scheduler.wake()
    await fireFrame(wall)
  }
  expect(sent.map(({ command }) => command)).toEqual([16, 150, 84].map(playTo))
})

test('a spaced step requests only the animation frame that shows it, and the next step waits for that frame', async () => {
  const requested: number[] = []
  const playTo = (): Command => ({ kind: 'go', to: position })
  const { scheduler, sent, fireFrame, waiting } = bench({ playTo, stepInterval: () => 100 }, () => {
    queueMicrotask(() => requested.push(waiting()))
    return {}
  })
  scheduler.wake()
  await fireFrame(0)
  expect([requested, waiting(), sent.length]).toEqual([[0], 1, 1])
})

test('a refresh during playback brings its data without waiting for the next spaced step', async () => {
  const playTo = (): Command => ({ kind: 'go', to: position })
  const { scheduler, sent, fireFrame } = bench({ playTo, stepInterval: () => 100 })
  scheduler.wake()
  await fireFrame(0)
  scheduler.refresh()
  await fireFrame(16)
  expect(sent.map(({ detail }) => detail)).toEqual([true, true])
})
