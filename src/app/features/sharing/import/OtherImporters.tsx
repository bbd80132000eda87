import { useEffect, useState } from 'react'
import { findImporters, type ImporterMatch } from '../../../../scenario/config/import.ts'
import { findMatchingLab, type MatchingLab } from '../../../../scenario/config/matching-lab.ts'
import { fetchLabs } from '../../../state/session/loaded-labs.ts'
import { openImport } from './find-importers.ts'
import { openMatchingLab } from './open-matching-lab.ts'

/** Debounce delay in milliseconds before other labs' importers are tried. */
const DEBOUNCE_MS = 400

/** Suggests the importers that read a text, apart from the `current` one, which is its lab's ID and its key. */
export function OtherImporters({ current, text }: { readonly current?: string; readonly text: string }) {
  const [importers, setImporters] = useState<readonly ImporterMatch[]>([])
  const [matching, setMatching] = useState<MatchingLab>()
  useEffect(() => {
    // If other labs fail to load, show only the original error.
    const timer = setTimeout(
      () =>
        void fetchLabs()
          .then((labs) => {
            setMatching(findMatchingLab(text, labs))
            return findImporters(text, labs)
          })
          .then(setImporters, () => setImporters([])),
      DEBOUNCE_MS,
    )
    return () => clearTimeout(timer)
  }, [text])
  if (matching && importers.length === 0)
    return (
      <p className="other-reader">
        {matching.summary}
        <button type="button" className="button" onClick={() => openMatchingLab(matching)}>
          Open {matching.lab.title} with them
        </button>
      </p>
    )
  return importers
    .filter(({ lab, source }) => `${lab.id} ${source}` !== current)
    .map((importer) => (
      <p key={`${importer.lab.id} ${importer.source}`} className="other-reader">
        Another lab can read this text as {importer.what}.
        <button type="button" className="button" onClick={() => openImport(importer, text)}>
          Open it in {importer.lab.title}
        </button>
      </p>
    ))
}
