import type { Page } from '@playwright/test'

/** The page's time per tick, in milliseconds: six animation frames, which is less than the gap that playback still counts. */
const TICK = 96
const ANIMATION_FRAME = 16
/** A wait fails after this much of the page's time. */
const MAX_WAIT = 60_000

/** Moves the page's clock by hand. The result does not depend on how fast the machine is. */
export interface Lockstep {
  /** Lets at least this many milliseconds pass. */
  runFor(duration: number): Promise<void>
  /** Lets time pass until a condition on the run holds. */
  runUntil(isReached: () => Promise<boolean>): Promise<void>
}

/** Runs in the page. While `isHeld`, the responses of the simulation's workers wait for `deliver`. */
function interceptWorkers(): void {
  type Listener = (event: MessageEvent) => void
  const unanswered = new Map<Worker, Set<number>>()
  const inboxes = new Map<Worker, (() => void)[]>()
  let onAnswer = (): void => undefined
  const { postMessage, terminate } = Worker.prototype

  /** React renders in a task of its own. A timer would wait for the stopped clock. */
  const nextTask = (): Promise<unknown> =>
    new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel()
      port1.onmessage = resolve
      port2.postMessage(undefined)
    })

  function watch(worker: Worker): void {
    const listener = worker.onmessage as Listener
    unanswered.set(worker, new Set())
    inboxes.set(worker, [])
    worker.onmessage = (event) => {
      if (!('begun' in event.data)) unanswered.get(worker)?.delete(event.data.id)
      if (lockstep.isHeld) inboxes.get(worker)?.push(() => listener(event))
      else listener(event)
      onAnswer()
    }
  }

  const lockstep = {
    isHeld: false,
    /** Hands over all responses, worker by worker, and then those to the requests that they cause. */
    async deliver(): Promise<void> {
      for (;;) {
        while ([...unanswered.values()].some(({ size }) => size > 0))
          await new Promise<void>((resolve) => {
            onAnswer = resolve
          })
        const responses = [...inboxes.values()].flatMap((inbox) => inbox.splice(0))
        if (responses.length === 0) return
        for (const respond of responses) {
          respond()
          await nextTask()
        }
      }
    },
  }

  Worker.prototype.postMessage = function (this: Worker, message) {
    const { request } = message
    if (!request) return postMessage.call(this, message)
    if (!unanswered.has(this)) watch(this)
    unanswered.get(this)?.add(request.id)
    // The worker measures its budget in real time, and would cut a step short on a busy machine.
    postMessage.call(this, lockstep.isHeld ? { ...message, request: { ...request, budget: Infinity } } : message)
  }
  Worker.prototype.terminate = function (this: Worker) {
    unanswered.delete(this)
    onAnswer()
    terminate.call(this)
  }
  Object.assign(window, { lockstep })
}

/** Prepares a page for `inLockstep`. Call it before the page loads. */
export async function installClock(page: Page): Promise<void> {
  await page.addInitScript(interceptWorkers)
  await page.clock.install()
}

/**
 * Stops the page's clock while `gestures` runs, so that playback advances only when it says so. The worker responds
 * between two ticks. Start with a paused run and end with one: then the same gestures always give the same run.
 */
export async function inLockstep(page: Page, gestures: (clock: Lockstep) => Promise<void>): Promise<void> {
  const tick = async (duration = TICK): Promise<void> => {
    await page.clock.runFor(duration)
    await page.evaluate('lockstep.deliver()')
  }
  await page.evaluate('lockstep.isHeld = true')
  // The clock can be paused only in its future. Each timer that is due until then fires once.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + MAX_WAIT)
  await tick(ANIMATION_FRAME - ((await page.evaluate(() => performance.now())) % ANIMATION_FRAME))
  await tick()
  await gestures({
    async runFor(duration) {
      for (let time = 0; time < duration; time += TICK) await tick()
    },
    async runUntil(isReached) {
      for (let time = 0; !(await isReached()); time += TICK) {
        if (time > MAX_WAIT) throw new Error(`After ${MAX_WAIT} ms, this is still false: ${isReached}`)
        await tick()
      }
    },
  })
  await tick()
  await page.evaluate('lockstep.deliver().then(() => { lockstep.isHeld = false })')
  await page.clock.resume()
}
