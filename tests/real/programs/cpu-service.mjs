// A thread pool whose requests do real arithmetic. Pinned to one core, the kernel decides which thread runs when.
// Its clock counts the work done instead of wall time, so other processes slow the run without changing its result.
// Usage: node cpu-service.mjs job.json. Prints each request's latency in milliseconds, or -1 if it timed out.
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads'

/**
 * @typedef {object} Job
 * @property {readonly { at: number, work: number }[]} requests in order of arrival, in milliseconds
 * @property {number} workers
 * @property {number} timeout
 * @property {boolean} cancelOnTimeout
 * @typedef {{ job: Job, counters: Int32Array, latencies: Float64Array }} Shared
 */

/** The clock's tick in milliseconds, well below a time slice. */
const TICK = 0.25

// Indices of the shared counters.
const CLOCK = 0
const ARRIVED = 1
const TAKEN = 2
const ENDED = 3
const ITERATIONS = 4
const CHECKSUM = 5

/** @param {Int32Array} counters */
function compute(counters) {
  let hash = Atomics.load(counters, CHECKSUM)
  for (let left = Atomics.load(counters, ITERATIONS); left > 0; left -= 1) hash = Math.imul(hash ^ left, 16_777_619)
  Atomics.store(counters, CHECKSUM, hash)
}

/**
 * Sets the number of iterations that take one tick of CPU time.
 *
 * @param {Int32Array} counters
 */
function calibrate(counters) {
  counters[ITERATIONS] = 100_000
  for (let round = 0; round < 2; round += 1) {
    const before = process.cpuUsage()
    for (let i = 0; i < 400; i += 1) compute(counters)
    const { system, user } = process.cpuUsage(before)
    counters[ITERATIONS] = (Atomics.load(counters, ITERATIONS) * 400 * TICK * 1000) / (system + user)
  }
}

/**
 * Wakes the threads for the requests that are due. Idle time is skipped.
 *
 * @param {Shared} shared
 */
function admitArrivals({ counters, job }) {
  for (;;) {
    const index = Atomics.load(counters, ARRIVED)
    const due = Math.ceil((job.requests[index]?.at ?? Infinity) / TICK)
    const clock = Atomics.load(counters, CLOCK)
    if (due <= clock) {
      Atomics.compareExchange(counters, ARRIVED, index, index + 1)
      Atomics.notify(counters, ARRIVED)
    } else if (due < Infinity && Atomics.load(counters, ENDED) === index)
      Atomics.compareExchange(counters, CLOCK, clock, due)
    else return
  }
}

/**
 * Takes requests in order of arrival until none is left.
 *
 * @param {Shared} shared
 */
function serve(shared) {
  const { counters, job, latencies } = shared
  for (;;) {
    const index = Atomics.add(counters, TAKEN, 1)
    const request = job.requests[index]
    if (!request) return
    for (let seen = 0; seen <= index; seen = Atomics.load(counters, ARRIVED)) Atomics.wait(counters, ARRIVED, seen)
    const elapsed = () => TICK * Atomics.load(counters, CLOCK) - request.at
    for (let done = 0; done < request.work && !(job.cancelOnTimeout && elapsed() > job.timeout); done += TICK) {
      compute(counters)
      Atomics.add(counters, CLOCK, 1)
      admitArrivals(shared)
    }
    latencies[index] = elapsed() > job.timeout ? -1 : elapsed()
    Atomics.add(counters, ENDED, 1)
    admitArrivals(shared)
  }
}

/** @param {Job} job */
async function run(job) {
  const counters = new Int32Array(new SharedArrayBuffer(24))
  const latencies = new Float64Array(new SharedArrayBuffer(8 * job.requests.length))
  const shared = { job, counters, latencies }
  calibrate(counters)
  const threads = Array.from(
    { length: job.workers },
    () => new Worker(new URL(import.meta.url), { workerData: shared }),
  )
  const exits = Promise.all(threads.map((thread) => once(thread, 'exit')))
  await Promise.all(threads.map((thread) => once(thread, 'message')))
  admitArrivals(shared)
  await exits
  console.log(JSON.stringify([...latencies]))
}

if (isMainThread) await run(JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8')))
else {
  parentPort?.postMessage('ready')
  serve(workerData)
}
