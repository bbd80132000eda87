// A bounded queue that tells its producers when to pause and resume.
//
// To build several levels, make the consumer of one queue a Producer for
// the next. While it is paused its own queue fills, so the backpressure
// travels upstream one level at a time.

export interface Config {
  /** Maximum number of queued items. Further items are rejected. */
  capacity: number
  /** Backpressure starts above this depth, such as 80% of capacity. */
  highWatermark: number
  /** Backpressure ends below this depth, such as 60% of capacity. */
  lowWatermark: number
}

export type State = 'accepting' | 'pressuring' | 'rejecting'

export interface Signal {
  state: State
  /** Increases with every change, because signals can be reordered. */
  version: number
}

export class BoundedQueue<T> {
  state: State = 'accepting'
  private readonly config: Config
  private readonly broadcast: (signal: Signal) => void
  private readonly items: T[] = []
  private version = 0

  /** `broadcast` sends a signal to every producer. */
  constructor(config: Config, broadcast = (_signal: Signal) => {}) {
    this.config = config
    this.broadcast = broadcast
  }

  /** Returns false if the item is rejected. Respond with 429 or 503. */
  offer(item: T): boolean {
    // Signals take time and can be ignored, so the bound is still needed.
    if (this.items.length >= this.config.capacity) return false
    this.items.push(item)
    this.update()
    return true
  }

  /** Gives a consumer the oldest item, or undefined if there is none. */
  take(): T | undefined {
    const item = this.items.shift()
    this.update()
    return item
  }

  private update(): void {
    const state = this.nextState(this.items.length)
    if (state === this.state) return
    this.state = state
    this.version += 1
    this.broadcast({ state, version: this.version })
  }

  private nextState(depth: number): State {
    const { capacity, highWatermark, lowWatermark } = this.config
    if (depth >= capacity) return 'rejecting'
    if (depth > highWatermark) return 'pressuring'
    if (depth < lowWatermark || depth === 0) return 'accepting'
    // Hysteresis: between the watermarks, backpressure stays on or off.
    // With a single threshold it would flap on every item.
    return this.state === 'accepting' ? 'accepting' : 'pressuring'
  }
}

export class Producer {
  /** Check this before sending each item. */
  paused = false
  private version = 0

  receive(signal: Signal): void {
    if (signal.version <= this.version) return
    this.version = signal.version
    this.paused = signal.state !== 'accepting'
  }
}
