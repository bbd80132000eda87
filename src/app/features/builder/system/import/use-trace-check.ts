import { useEffect, useState } from 'react'
import type { CheckedImport } from '../../../../../contract/system/spec-import.ts'
import type { ImportFailure } from '../../../../../contract/tools.ts'
import type { TraceEvidence } from '../../../../../system/import/trace-evidence.ts'
import { startWorker } from '../../../../../worker/client.ts'
import { NOT_LOADED, TYPING_PAUSE } from './use-import.ts'

type Result = CheckedImport | ImportFailure

interface TraceCheckState {
  /** Absent until the first comparison ends. They stay while the next one runs. */
  readonly checks?: CheckedImport['checks']
  /** The text to import, once it has been compared. */
  readonly result?: string | undefined
  readonly problem?: string
}

/** Compares a system with its traces in a worker. */
export function useTraceCheck(text: string | undefined, evidence: TraceEvidence | undefined): TraceCheckState {
  const [last, setLast] = useState<{
    readonly text: string
    readonly evidence: TraceEvidence
    readonly result: Result
  }>()
  useEffect(() => {
    if (text === undefined || !evidence?.size) return undefined
    let worker: Worker | undefined
    const finish = (result: Result): void => {
      worker?.terminate()
      setLast({ text, evidence, result: 'failed' in result ? NOT_LOADED : result })
    }
    const timer = setTimeout(() => {
      worker = startWorker()
      worker.onmessage = ({ data }: MessageEvent<Result>): void => finish(data)
      worker.onerror = (event): void => {
        event.preventDefault()
        finish(NOT_LOADED)
      }
      worker.postMessage({ imported: text, evidence })
    }, TYPING_PAUSE)
    return () => {
      clearTimeout(timer)
      worker?.terminate()
    }
  }, [text, evidence])
  if (!evidence?.size) return { checks: [], result: text }
  if (!last) return {}
  if ('failed' in last.result) return { checks: [], problem: last.result.failed }
  const isCurrent = last.text === text && last.evidence === evidence
  return { checks: last.result.checks, result: isCurrent ? last.result.text : undefined }
}
