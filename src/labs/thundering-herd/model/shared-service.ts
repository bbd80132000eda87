import type { Millis } from '../../../base/units.ts'

/**
 * A processor-sharing service. Jobs run at full speed while there are enough cores, and otherwise at cores ÷ jobs.
 * Progress is tracked by a virtual `clock`: a job that joins at c with work w completes when the clock reaches c + w.
 */
export interface SharedService {
  /** Virtual time: the total service that a permanently present job would have received. */
  clock: Millis
  /** When `clock` was last updated. */
  readAt: Millis
  /** Number of running jobs. */
  jobs: number
  /** A min-heap of virtual finish times. `names` holds the matching job IDs. */
  marks: Float64Array
  names: Int32Array
}

export const createSharedService = (): SharedService => ({
  clock: 0,
  readAt: 0,
  jobs: 0,
  marks: new Float64Array(64),
  names: new Int32Array(64),
})

/** Returns each job's rate of progress. `coreSpeed` is normally 1, and 0 while the service is paused. */
const speed = (jobs: number, cores: number, coreSpeed: number): number => (jobs > cores ? cores / jobs : 1) * coreSpeed

/**
 * Advances all jobs to `now`. Call it before changing the number or speed of cores. Adding or removing a job calls it
 * automatically.
 */
export function advanceJobs(service: SharedService, cores: number, coreSpeed: number, now: Millis): void {
  if (service.jobs > 0) service.clock += (now - service.readAt) * speed(service.jobs, cores, coreSpeed)
  service.readAt = now
}

/** Adds a job that would take `work` on a dedicated core. */
export function addJob(
  service: SharedService,
  job: number,
  work: Millis,
  cores: number,
  coreSpeed: number,
  now: Millis,
): void {
  advanceJobs(service, cores, coreSpeed, now)
  if (service.jobs === service.marks.length) {
    const marks = new Float64Array(service.jobs * 2)
    const names = new Int32Array(service.jobs * 2)
    marks.set(service.marks)
    names.set(service.names)
    Object.assign(service, { marks, names })
  }
  const { marks, names } = service
  const finishTime = service.clock + work
  let index = service.jobs
  service.jobs += 1
  for (let parent = (index - 1) >> 1; index > 0 && marks[parent]! > finishTime; parent = (index - 1) >> 1) {
    marks[index] = marks[parent]!
    names[index] = names[parent]!
    index = parent
  }
  marks[index] = finishTime
  names[index] = job
}

/** Returns when the next job completes if no more arrive, or Infinity if the service is idle or paused. */
export function nextCompletionTime(service: SharedService, cores: number, coreSpeed: number): Millis {
  if (service.jobs === 0 || coreSpeed === 0) return Infinity
  const left = service.marks[0]! - service.clock
  return left > 0 ? service.readAt + left / speed(service.jobs, cores, coreSpeed) : service.readAt
}

/** Removes the job that finishes first and returns its ID. Call it at `nextCompletionTime`. */
export function takeCompletedJob(service: SharedService, cores: number, coreSpeed: number, now: Millis): number {
  advanceJobs(service, cores, coreSpeed, now)
  const { marks, names } = service
  const job = names[0]!
  if (service.clock < marks[0]!) service.clock = marks[0]!
  service.jobs -= 1
  const last = service.jobs
  const finishTime = marks[last]!
  const name = names[last]!
  let index = 0
  for (;;) {
    let child = 2 * index + 1
    if (child >= last) break
    if (child + 1 < last && marks[child + 1]! < marks[child]!) child += 1
    if (marks[child]! >= finishTime) break
    marks[index] = marks[child]!
    names[index] = names[child]!
    index = child
  }
  marks[index] = finishTime
  names[index] = name
  return job
}
