import { useEffect, useState } from 'react'
import type { ImporterMatch } from '../../../../scenario/config/import.ts'
import { findMatchingImporters, openImport } from './find-importers.ts'

/** Debounce delay in milliseconds before other labs' importers are tried. */
const DEBOUNCE_MS = 400

/** Suggests other importers for text that the current one cannot parse. */
export function OtherImporters({ text }: { readonly text: string }) {
  const [importers, setImporters] = useState<readonly ImporterMatch[]>([])
  useEffect(() => {
    // If other labs fail to load, show only the original error.
    const timer = setTimeout(
      () => void findMatchingImporters(text).then(setImporters, () => setImporters([])),
      DEBOUNCE_MS,
    )
    return () => clearTimeout(timer)
  }, [text])
  return importers.map((importer) => (
    <p key={`${importer.lab.id} ${importer.source}`} className="other-reader">
      This text contains {importer.what}.
      <button type="button" className="button" onClick={() => openImport(importer, text)}>
        Open it in {importer.lab.title}
      </button>
    </p>
  ))
}
