import type { BrowserContext, Frame, Locator, Page } from '@playwright/test'

/** The page's time per tick, in milliseconds: the longest gap between two frames that playback counts in full. */
const TICK = 100
/**
 * A wait that has lasted this long continues with double ticks, which most views play in one step, as on a slow device.
 */
const LONG_WAIT = 500
/** A wait fails after at least this much playback. */
const MAX_WAIT = 60_000

/**
 * Runs in the page. Stops its clock while a run plays, and offers `moveClock`, which also fires the timers that it
 * passes.
 */
function holdClock(): void {
  const { setTimeout, clearTimeout, requestAnimationFrame } = window
  const readRealTime = performance.now.bind(performance)
  const timers = new Map<number, { due: number; fire(): void }>()
  let time = 0
  let readAt = 0

  performance.now = () => {
    const real = readRealTime()
    if (!document.documentElement?.hasAttribute('data-plays')) time += real - readAt
    readAt = real
    // Whole numbers keep the differences exact.
    return Math.floor(time)
  }
  Object.assign(window, {
    requestAnimationFrame: (call: FrameRequestCallback) => requestAnimationFrame(() => call(performance.now())),
    // Timers also fire in real time, so that a dialog or a delayed check needs no ticks.
    setTimeout(call: (...values: unknown[]) => void, delay = 0, ...values: unknown[]) {
      const fire = (): void => {
        window.clearTimeout(id)
        call(...values)
      }
      const id: number = setTimeout(fire, delay)
      timers.set(id, { due: performance.now() + delay, fire })
      return id
    },
    clearTimeout(id: number) {
      timers.delete(id)
      clearTimeout(id)
    },
    moveClock(duration: number) {
      time += duration
      for (const id of [...timers.keys()]) if ((timers.get(id)?.due ?? Infinity) <= time) timers.get(id)?.fire()
    },
  })
}

/**
 * Runs in the page. While the clock is stopped, each animation stays where the latest step has placed it. Without a
 * GPU, drawing 60 frames a second in between would cost more than the steps.
 */
function holdAnimations(): void {
  const isPlaying = (): boolean => document.documentElement.hasAttribute('data-plays')
  const startTime = Object.getOwnPropertyDescriptor(Animation.prototype, 'startTime')!
  Object.defineProperty(Animation.prototype, 'startTime', {
    set(this: Animation, start: number) {
      startTime.set!.call(this, start)
      if (!isPlaying() || this.playState !== 'running') return
      this.pause()
      this.currentTime = Number(document.timeline.currentTime) - start
    },
  })
  addEventListener('animationstart', ({ target }) => {
    for (const animation of (target as Element).getAnimations())
      if (animation.effect?.getTiming().iterations === Infinity) animation.pause()
  })
  // The dot on a diagram's arrow also arrives while the run is paused.
  new MutationObserver(() => {
    if (!isPlaying()) for (const animation of document.getAnimations()) if (animation.onfinish) animation.finish()
  }).observe(document, { subtree: true, attributeFilter: ['data-plays'] })
}

/**
 * Runs in the page. Offers `settle`, which waits until the workers have responded and the page has asked for no more.
 */
function watchWorkers(): void {
  const { postMessage, terminate } = Worker.prototype
  /** How many commands and jobs each worker has not finished. */
  const unfinished = new Map<Worker, number>()
  const finishing = new Map<Worker, () => void>()
  let sent = 0
  let playedTo: number | undefined

  function finish(worker: Worker, count: number): void {
    const left = Math.max(0, (unfinished.get(worker) ?? 0) - count)
    unfinished.set(worker, left)
    if (left === 0) finishing.get(worker)?.()
  }

  function watch(worker: Worker): void {
    // The page's own listener comes first and can send the next command, so the count is lowered before it.
    const listener = worker.onmessage
    worker.onmessage = (event) => {
      const { data } = event
      if (!data.begun && ('id' in data || 'finished' in data || 'failed' in data)) finish(worker, 1)
      listener?.call(worker, event)
    }
    worker.addEventListener('error', () => finish(worker, Infinity))
  }

  Worker.prototype.postMessage = function (this: Worker, message) {
    const { request, job } = message
    if (!request && !job) return postMessage.call(this, message)
    // Each job replaces the listener.
    if (job || !unfinished.has(this)) watch(this)
    unfinished.set(this, (unfinished.get(this) ?? 0) + 1)
    const isPlayback = request?.kind === 'go' && !('jump' in request)
    // A view that is redrawn in every animation frame repeats its step while the clock stands still.
    if (!isPlayback || request.to.time !== playedTo) sent += 1
    if (isPlayback) playedTo = request.to.time
    // A long seek still reports its progress, but the page draws it twice a second instead of 20 times.
    if (request?.kind === 'resume') return postMessage.call(this, { request: { ...request, budget: 500 } })
    // The worker measures its budget in real time, and would cut a step short on a busy machine.
    postMessage.call(this, isPlayback ? { request: { ...request, budget: Infinity } } : message)
  }
  Worker.prototype.terminate = function (this: Worker) {
    finish(this, Infinity)
    terminate.call(this)
  }

  async function showResponses(): Promise<void> {
    const busy = [...unfinished].filter(([, count]) => count > 0)
    await Promise.all(busy.map(([worker]) => new Promise<void>((resolve) => finishing.set(worker, resolve))))
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
  }

  async function settle(): Promise<void> {
    await showResponses()
    for (let before = -1; before !== sent; await showResponses()) before = sent
  }
  Object.assign(window, { settle })
}

/**
 * From now on, a playing run advances only by `runFor` and `runUntil`, so the same gestures always give the same run.
 */
export async function installClock(context: BrowserContext): Promise<void> {
  for (const script of [holdClock, holdAnimations, watchWorkers]) await context.addInitScript(script)
}

const tick = (page: Page | Frame, duration = TICK): Promise<unknown> =>
  page.evaluate(`moveClock(${duration}), settle()`)

/** Lets at least this many milliseconds pass. */
export async function runFor(page: Page | Frame, duration: number): Promise<void> {
  await page.evaluate('settle()')
  for (let time = 0; time < duration; time += TICK) await tick(page)
}

/** Lets time pass until an element exists, or until a condition holds. */
export async function runUntil(page: Page | Frame, goal: Locator | (() => Promise<boolean>)): Promise<void> {
  const isReached = typeof goal === 'function' ? goal : async () => (await goal.count()) > 0
  await page.evaluate('settle()')
  for (let time = 0; !(await isReached()); time += TICK) {
    if (time > MAX_WAIT) throw new Error(`After ${MAX_WAIT} ms of playback, this is still missing: ${goal}`)
    await tick(page, time < LONG_WAIT ? TICK : 2 * TICK)
  }
}

/** Holds back the simulation's responses, as on a slow device, and returns the function that delivers them. */
export async function holdResponses(page: Page): Promise<() => Promise<void>> {
  const gate = await page.workers()[0]!.evaluateHandle(() => {
    const post = self.postMessage.bind(self)
    const { promise, resolve } = Promise.withResolvers<void>()
    self.postMessage = (message: unknown) => void promise.then(() => post(message))
    return { open: resolve }
  })
  return () => gate.evaluate(({ open }) => open())
}
