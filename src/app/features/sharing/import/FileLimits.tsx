import { useState } from 'react'
import type { Project } from '../../../../formats/syntax/project.ts'
import type { EntryResults } from '../../../../scenario/config/entry-results.ts'
import { ScrollPane } from '../../../ui/ScrollPane.tsx'
import { EntryLimits, isPending, useEntryResults } from '../../play/breaking-points/EntryLimits.tsx'

const TITLE = 'What your file decides'

interface Limits {
  readonly results: EntryResults
  /** True while the latest text is being calculated. */
  readonly isBusy: boolean
}

/** Calculates the files' limits. During an edit it keeps the previous results, so that the text area does not move. */
export function useFileLimits(files: Project | undefined): Limits {
  const latest = useEntryResults(files)
  const [results, setResults] = useState(latest)
  const isBusy = files !== undefined && isPending(latest)
  if (!isBusy && results !== latest) setResults(latest)
  return { results, isBusy }
}

export function FileLimits({ isBusy, results }: Limits) {
  const isEmpty = results.listed.length + results.notices.length === 0
  return (
    <ScrollPane className="import-limits" role="region" aria-label={TITLE} aria-busy={isBusy} tabIndex={0}>
      <EntryLimits title={TITLE} {...results} />
      {isEmpty && <p>{isPending(results) ? 'Calculating the limits…' : 'No limit follows from this text alone.'}</p>}
    </ScrollPane>
  )
}
