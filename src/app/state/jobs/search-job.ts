import { create } from 'zustand'
import type { Sweep, SweepRunResult } from '../../../scenario/sweep/sweep.ts'
import { keepIdleWorkersAlive } from '../../../worker/client.ts'
import { runSweepOnAllCores } from './sweep.ts'

/** What a search gets from the page. */
interface SearchContext<Progress> {
  readonly runSweep: (sweep: Sweep, onRun?: () => void) => Promise<readonly SweepRunResult[]>
  readonly onProgress: (progress: Progress) => void
  readonly pause: () => Promise<void>
}

/** Starts a search of several sweeps, with one worker per core. Returns a function that cancels it. */
export function startSearch<Result, Progress>(
  search: (context: SearchContext<Progress>) => Promise<Result>,
  onProgress: (progress: Progress) => void,
  onEnd: (ending: { readonly result?: Result; readonly failure?: string }) => void,
): () => void {
  const controller = new AbortController()
  const { signal } = controller
  const release = keepIdleWorkersAlive()
  const end: typeof onEnd = (ending) => {
    if (signal.aborted) return
    controller.abort()
    release()
    onEnd(ending)
  }
  search({
    runSweep: (sweep, onRun = () => undefined) => runSweepOnAllCores(sweep, onRun, signal),
    onProgress: (progress) => signal.aborted || onProgress(progress),
    pause: () => new Promise((resolve) => setTimeout(resolve)),
  }).then(
    (result) => end({ result }),
    (failure: unknown) => end({ failure: failure instanceof Error ? failure.message : String(failure) }),
  )
  return () => end({})
}

interface SearchState<Result, Progress> {
  /** Identifies what was searched. */
  readonly subject: unknown
  readonly progress: Progress | undefined
  readonly result: Result | undefined
  readonly failure: string | undefined
  /** Starts a search, unless it already has the result for this subject. Returns a function that cancels it. */
  readonly request: (subject: unknown, search: (context: SearchContext<Progress>) => Promise<Result>) => () => void
}

const idle = { subject: undefined, progress: undefined, result: undefined, failure: undefined }

/** Creates a store that keeps the latest result of a search, so that reopening its dialog does not repeat it. */
export function createSearchStore<Result, Progress = never>() {
  let cancel: (() => void) | undefined
  return create<SearchState<Result, Progress>>()((set, get) => ({
    ...idle,
    request(subject, search) {
      if (get().subject !== subject || get().result === undefined) {
        cancel?.()
        set({ ...idle, subject })
        cancel = startSearch<Result, Progress>(search, (progress) => set({ progress }), set)
      }
      return () => cancel?.()
    },
  }))
}
