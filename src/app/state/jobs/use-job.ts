import { useEffect, useRef, useState } from 'react'
import { formatTimeRemaining } from '../../../base/time-remaining.ts'
import type { Job, JobProgress, JobResult } from '../../../worker/protocol.ts'
import { runBackgroundJob } from '../run/simulation-connection.ts'

/** A background job's progress, partial result and controls. */
export interface JobState {
  readonly progress: JobProgress | undefined
  readonly running: boolean
  /** Wall-clock milliseconds from the start to the latest progress update. */
  readonly elapsed: number
  readonly failure: string | undefined
  /** `onDone` gets the whole result, unless the job fails or is cancelled. */
  readonly start: (job: Job, onDone?: (result: JobResult) => void) => void
  /** Restarts the last job. */
  readonly retry: () => void
  readonly cancel: () => void
}

const idle = { progress: undefined, running: false, elapsed: 0, failure: undefined }

type JobStatus = Pick<JobState, 'progress' | 'running' | 'elapsed' | 'failure'>

/** Runs one job at a time. Cancelling retains the partial result, and unmounting cancels. */
export function useBackgroundJob(): JobState {
  const [status, setStatus] = useState<JobStatus>(idle)
  const controller = useRef<AbortController>(undefined)
  const last = useRef<Parameters<JobState['start']>>(undefined)
  useEffect(() => () => controller.current?.abort(), [])
  const start: JobState['start'] = (job, onDone) => {
    last.current = [job, onDone]
    controller.current?.abort()
    const own = new AbortController()
    controller.current = own
    const startedAt = performance.now()
    setStatus({ ...idle, running: true })
    const handleProgress = (progress: JobProgress): void => {
      if (!own.signal.aborted) setStatus({ ...idle, running: true, progress, elapsed: performance.now() - startedAt })
    }
    runBackgroundJob(job, handleProgress, own.signal).then(
      (progress) => {
        setStatus({ ...idle, progress, elapsed: performance.now() - startedAt })
        onDone?.(progress.result)
      },
      (failure: unknown) => {
        const failed = own.signal.aborted ? undefined : failure instanceof Error ? failure.message : String(failure)
        if (controller.current === own) setStatus((before) => ({ ...before, running: false, failure: failed }))
      },
    )
  }
  const retry = (): void => {
    if (last.current) start(...last.current)
  }
  return { ...status, start, retry, cancel: () => controller.current?.abort() }
}

/** Formats job progress, such as "2 of 5, about 3 s left". */
export function formatJobProgress({ progress, elapsed }: JobState): string {
  if (!progress) return 'Starting'
  const { done, total } = progress
  return `${done} of ${total}, ${formatTimeRemaining(elapsed, done / total)}`
}
