import { useEffect, useState } from 'react'
import type { Millis } from '../../../../base/units.ts'
import { importMechanisms, importTopology } from '../../../../labs/system/importers/index.ts'
import type { ImportOutcome } from '../../../../labs/system/importers/system.ts'
import { loadModule } from '../../../ui/module-loading.ts'

/** The pause in typing after which the text is read. */
const TYPING_PAUSE: Millis = 150

interface ImportRequest {
  readonly text: string
  /** The running system's text, unless the import replaces it. */
  readonly current: string | undefined
  /** The service or call that a configuration file fills. Undefined for a flowchart or manifests. */
  readonly target: string | undefined
  readonly wanted: string | undefined
}

function runImport({ current, target, text, wanted }: ImportRequest): Promise<ImportOutcome> {
  const read = () =>
    target === undefined || current === undefined
      ? importTopology(text, current)
      : importMechanisms(text, current, target, wanted)
  return loadModule(read).catch(() => ({ failed: 'The importer could not run. Check your connection and reload.' }))
}

/** Returns the latest outcome, and whether it belongs to this request. An older one stays while the next is read. */
export function useImport({ current, target, text, wanted }: ImportRequest): {
  readonly outcome: ImportOutcome | undefined
  readonly isCurrent: boolean
} {
  const [last, setLast] = useState<ImportRequest & { readonly outcome: ImportOutcome }>()
  useEffect(() => {
    if (text.trim() === '') return undefined
    let isStale = false
    const request = { current, target, text, wanted }
    const read = async (): Promise<void> => {
      const outcome = await runImport(request)
      if (!isStale) setLast({ ...request, outcome })
    }
    const timer = setTimeout(() => void read(), TYPING_PAUSE)
    return () => {
      isStale = true
      clearTimeout(timer)
    }
  }, [current, target, text, wanted])
  return {
    outcome: text.trim() === '' ? undefined : last?.outcome,
    isCurrent: last?.text === text && last.current === current && last.target === target && last.wanted === wanted,
  }
}
