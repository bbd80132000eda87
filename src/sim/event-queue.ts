import type { Millis } from '../base/units.ts'
import { EventBacklog, type EventColumns } from './event-backlog.ts'

/** A run stops when more events than this are pending, which takes about 20 MB. */
export const PENDING_EVENT_LIMIT = 262_144
/** Hard limit that catches a handler scheduling events in an infinite loop. */
export const MAX_QUEUE_CAPACITY = 4_000_000

/** Above this size the heap outgrows the CPU cache, so its later events move to the backlog. */
const SPILL_SIZE = 8192

const INITIAL_CAPACITY = 256

/** The root's index. With this offset, four siblings start at a multiple of four and share a cache line. */
const ROOT = 3
/** Extra slots before the root and for the children of the last entries. */
const PADDING = ROOT + 4

/** A copy of a queue, in no particular order. Events are immutable, so they are shared rather than copied. */
export interface QueueSnapshot<Event> extends EventColumns<Event> {
  readonly pushed: number
}

/**
 * A priority queue of pending events: a 4-ary heap on typed arrays, ordered by due time and then by insertion. Only
 * due times and slot indexes move in the heap. `pop` leaves the root vacant because most handlers push a new event,
 * and filling the vacancy takes one sift instead of two.
 *
 * In a large queue, the heap holds only the events due by a horizon. Later ones wait in an unsorted backlog until the
 * heap is empty, as in the top tier of a ladder queue.
 */
export class EventQueue<Event> {
  /** Unused entries are Infinity, so that four children can always be compared. */
  #due = new Float64Array(0)
  #slot = new Int32Array(0)
  #order = new Float64Array(0)
  #cause = new Float64Array(0)
  #events: Event[] = []
  #free = new Int32Array(0)
  #freed = 0
  /** 1 if `pop` has left the heap's root slot empty, otherwise 0. Testing a number is faster than a boolean. */
  #vacancies = 0
  #heapSize = 0
  #spillSize = SPILL_SIZE
  #backlog = new EventBacklog<Event>()
  /** Events due after this time are in the backlog. Infinity if the backlog is empty. */
  #horizon: Millis = Infinity
  #pushed = 0
  /** The due time for `pushDue`. Passing it in a typed array avoids boxing the number. */
  readonly dueToPush = new Float64Array(1)
  readonly #onOverflow: () => void
  size = 0

  /** `onOverflow` is called when the queue grows beyond `PENDING_EVENT_LIMIT`. */
  constructor(onOverflow: () => void = () => undefined) {
    this.#onOverflow = onOverflow
    // V8 compiles a field that never changed as a constant, and would discard that code when the queue first grows.
    this.#resize(INITIAL_CAPACITY)
  }

  /** The number of the event that scheduled the one just popped. */
  get cause(): number {
    return this.#cause[this.#slot[ROOT] as number] as number
  }

  /** The earliest due time, or Infinity if the queue is empty. */
  get next(): Millis {
    return this.#dues()[ROOT] as number
  }

  /** Fills any vacancy and returns the due times. Returning the array avoids boxing a number. */
  #dues(): Float64Array {
    if (this.#vacancies > 0) this.#fillVacancy()
    return this.#due
  }

  push(due: Millis, event: Event, cause: number): void {
    this.dueToPush[0] = due
    this.pushDue(event, cause)
  }

  /** The fast path of `push`, which reads the due time from `dueToPush`. */
  pushDue(event: Event, cause: number): void {
    const due = this.dueToPush[0] as number
    const order = this.#pushed
    if (this.size >= PENDING_EVENT_LIMIT) this.#overflow()
    this.#pushed = order + 1
    this.size += 1
    if (due > this.#horizon) this.#backlog.add(due, event, cause, order)
    else if (this.#vacancies > 0) {
      this.#vacancies = 0
      const slot = this.#slot[ROOT] as number
      this.#events[slot] = event
      this.#cause[slot] = cause
      this.#order[slot] = order
      this.#due[ROOT] = due
      this.#heapSize += 1
      this.#siftDown()
    } else {
      this.#insert(event, cause, order)
      if (this.#heapSize > this.#spillSize) this.#spill()
    }
  }

  #overflow(): void {
    if (this.size >= MAX_QUEUE_CAPACITY / 2) throw new Error(`More than ${MAX_QUEUE_CAPACITY / 2} events are pending`)
    this.#onOverflow()
  }

  /** Adds an event due at `dueToPush` to a heap that has no vacancy. */
  #insert(event: Event, cause: number, order: number): void {
    const due = this.dueToPush[0] as number
    const size = this.#heapSize
    if (size === this.#free.length) this.#resize(size * 2)
    const slot = this.#freed > 0 ? (this.#free[--this.#freed] as number) : size
    this.#events[slot] = event
    this.#cause[slot] = cause
    this.#order[slot] = order
    this.#heapSize = size + 1
    const dues = this.#due
    const slots = this.#slot
    let hole = size + ROOT
    while (hole > ROOT) {
      const parent = (hole >> 2) + 2
      const value = dues[parent] as number
      if (value <= due && (value < due || this.#orderAt(parent) < order)) break
      dues[hole] = value
      slots[hole] = slots[parent] as number
      hole = parent
    }
    dues[hole] = due
    slots[hole] = slot
  }

  /** Moves the whole heap to the backlog and takes back the earliest batch. */
  #spill(): void {
    this.#copyHeapTo(this.#backlog)
    this.#refill()
  }

  #copyHeapTo(target: EventBacklog<Event>): void {
    for (let entry = ROOT; entry < this.#heapSize + ROOT; entry += 1) {
      const slot = this.#slot[entry] as number
      target.add(
        this.#due[entry] as number,
        this.#events[slot] as Event,
        this.#cause[slot] as number,
        this.#orderAt(entry),
      )
    }
  }

  /** Replaces the heap's content with the earliest batch of the backlog. */
  #refill(): void {
    const backlog = this.#backlog
    const { due, events, cause, order } = backlog
    const horizon = backlog.batchEnd()
    this.#due.fill(Infinity, ROOT, this.#heapSize + ROOT)
    this.#heapSize = 0
    this.#freed = 0
    for (let index = events.length - 1; index >= 0; index -= 1) {
      if ((due[index] as number) > horizon) continue
      this.dueToPush[0] = due[index] as number
      this.#insert(events[index] as Event, cause[index] as number, order[index] as number)
      backlog.remove(index)
    }
    this.#horizon = events.length > 0 ? horizon : Infinity
    // Simultaneous events cannot be split, so a batch may be large. Doubling keeps spills rare even then.
    this.#spillSize = Math.max(SPILL_SIZE, 2 * this.#heapSize)
  }

  /** Removes and returns the earliest event. Throws if the queue is empty. */
  pop(): Event {
    if (this.#vacancies > 0) this.#fillVacancy()
    if (this.size === 0) throw new Error('The event queue is empty')
    this.size -= 1
    this.#heapSize -= 1
    this.#vacancies = 1
    return this.#events[this.#slot[ROOT] as number] as Event
  }

  /** Fills the vacant root with the last entry, or refills the heap if it is empty. */
  #fillVacancy(): void {
    const last = this.#heapSize + ROOT
    this.#vacancies = 0
    this.#free[this.#freed] = this.#slot[ROOT] as number
    this.#freed += 1
    this.#due[ROOT] = this.#due[last] as number
    this.#slot[ROOT] = this.#slot[last] as number
    this.#due[last] = Infinity
    if (this.#heapSize > 1) this.#siftDown()
    else if (this.#heapSize === 0 && this.size > 0) this.#refill()
  }

  /** Sifts the root down to restore heap order. */
  #siftDown(): void {
    const dues = this.#due
    const slots = this.#slot
    const last = this.#heapSize + ROOT - 1
    const due = dues[ROOT] as number
    const slot = slots[ROOT] as number
    const order = this.#order[slot] as number
    let hole = ROOT
    let first = 4
    while (first < last) {
      const a = dues[first] as number
      const b = dues[first | 1] as number
      const c = dues[first | 2] as number
      const d = dues[first | 3] as number
      // Finds the minimum of four without branches, because branch mispredictions would dominate the cost.
      const right = (+(c < a) & +(c < b)) | (+(d < a) & +(d < b))
      let child = first | (right << 1) | (right & +(d < c)) | (+(b < a) & ~right)
      const min = dues[child] as number
      if (+(a <= min) + +(b <= min) + +(c <= min) + +(d <= min) > 1) child = this.#firstPushed(first, min)
      if (due <= min && (due < min || order < this.#orderAt(child))) break
      dues[hole] = min
      slots[hole] = slots[child] as number
      hole = child
      first = (hole - 2) << 2
    }
    const only = dues[last] as number
    if (first === last && (only < due || (only === due && this.#orderAt(last) < order))) {
      dues[hole] = only
      slots[hole] = slots[last] as number
      hole = last
    }
    dues[hole] = due
    slots[hole] = slot
  }

  /** Returns the sibling that was pushed first among those due at `due`. */
  #firstPushed(first: number, due: number): number {
    let earliest = -1
    const end = Math.min(first + 4, this.#heapSize + ROOT)
    for (let other = first; other < end; other += 1) {
      if (this.#due[other] !== due) continue
      if (earliest < 0 || this.#orderAt(other) < this.#orderAt(earliest)) earliest = other
    }
    return earliest
  }

  #orderAt(entry: number): number {
    return this.#order[this.#slot[entry] as number] as number
  }

  #resize(length: number): void {
    const resized = <Column extends Float64Array | Int32Array>(column: Column, old: Column): Column => {
      column.set(old.length > column.length ? old.subarray(0, column.length) : old)
      return column
    }
    this.#due = resized(new Float64Array(length + PADDING).fill(Infinity), this.#due)
    this.#order = resized(new Float64Array(length), this.#order)
    this.#cause = resized(new Float64Array(length), this.#cause)
    this.#slot = resized(new Int32Array(length + PADDING), this.#slot)
    this.#free = resized(new Int32Array(length), this.#free)
  }

  /** Removes and returns the earliest pushed of the accepted events that are due at `due`. It rebuilds the queue. */
  withdraw(due: Millis, accepts: (event: Event) => boolean): Event | undefined {
    const all = this.snapshot()
    const matches = [...all.events.keys()].filter((at) => all.due[at] === due && accepts(all.events[at] as Event))
    const [first] = matches.sort((a, b) => (all.order[a] as number) - (all.order[b] as number))
    if (first === undefined) return undefined
    const rest = EventBacklog.from(all, this.size)
    rest.remove(first)
    this.restore({ due: rest.due, order: rest.order, cause: rest.cause, events: rest.events, pushed: all.pushed })
    return all.events[first]
  }

  snapshot(): QueueSnapshot<Event> {
    if (this.#vacancies > 0) this.#fillVacancy()
    const copy = EventBacklog.from(this.#backlog, this.size)
    this.#copyHeapTo(copy)
    return { due: copy.due, order: copy.order, cause: copy.cause, events: copy.events, pushed: this.#pushed }
  }

  restore(from: QueueSnapshot<Event>): void {
    this.size = from.events.length
    this.#pushed = from.pushed
    this.#backlog = EventBacklog.from(from, this.size)
    this.#due.fill(Infinity)
    this.#events = []
    this.#vacancies = 0
    if (this.#free.length > PENDING_EVENT_LIMIT) this.#resize(PENDING_EVENT_LIMIT)
    this.#refill()
    if (this.size > PENDING_EVENT_LIMIT) this.#onOverflow()
  }
}
