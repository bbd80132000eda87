// The limits that imported files decide by themselves, which are calculated on the page and need no run.
import './entry-limits.css'
import { useEffect, useMemo, useState } from 'react'
import type { Project } from '../../../../formats/syntax/project.ts'
import { loadImportRules } from '../../../../labs/breaking-point-catalog.ts'
import { labsWithBreakingPoints } from '../../../../labs/catalog.ts'
import { listLabsForText } from '../../../../labs/format-catalog.ts'
import { citeResult } from '../../../../scenario/breaking-points/citation.ts'
import type { ListedResult } from '../../../../scenario/breaking-points/list.ts'
import { describeBreakingPoint } from '../../../../scenario/breaking-points/text.ts'
import type { EntryOptions, EntryResults } from '../../../../scenario/config/entry-results.ts'
import { fetchLabs } from '../../../state/session/loaded-labs.ts'
import { Quantities } from '../../../ui/Emphasis.tsx'
import { groupAlike } from './alike-entries.ts'

type Options = Omit<EntryOptions, 'loadRules'>

async function calculate(files: Project, options: Options): Promise<EntryResults> {
  const loading = import('../../../../scenario/config/entry-results.ts')
  const ids = (await listLabsForText(files)).filter((id) => labsWithBreakingPoints.includes(id))
  const [{ listEntryResults }, labs] = await Promise.all([loading, fetchLabs(ids)])
  return listEntryResults(labs, files, { ...options, loadRules: loadImportRules })
}

const NONE: EntryResults = { listed: [], notices: [], reads: {} }
const FAILED: EntryResults = { ...NONE, notices: ['The limits of these files could not be loaded.'] }

/** Calculates the results of the files' entries. There are none until that is done. */
export function useEntryResults(files: Project | undefined, options: Options = {}): EntryResults {
  const [answer, setAnswer] = useState<{
    readonly files: Project
    readonly key: string
    readonly found: EntryResults
  }>()
  const key = JSON.stringify(options)
  useEffect(() => {
    if (!files) return
    let isStale = false
    const publish = (found: EntryResults): void => {
      if (!isStale) setAnswer({ files, key, found })
    }
    calculate(files, JSON.parse(key) as Options).then(publish, () => publish(FAILED))
    return () => {
      isStale = true
    }
  }, [files, key])
  return answer && answer.files === files && answer.key === key ? answer.found : NONE
}

/** Whether `useEntryResults` has no answer yet. */
export const isPending = (results: EntryResults): boolean => results === NONE

/** A project of hundreds of workloads has thousands of results. */
const PAGE_SIZE = 30

function EntryLimit({ assumed, entry, lab, reads, result }: ListedResult) {
  const { dependsOn, title, verdict } = describeBreakingPoint(lab, result, assumed)
  return (
    <>
      <b>
        {result.isProblem && 'Problem: '}
        {entry !== undefined && `${entry}: `}
        {title}
      </b>{' '}
      <Quantities text={verdict} />{' '}
      <small>
        <Quantities text={dependsOn} />
      </small>{' '}
      <small>{citeResult(lab, result, reads)?.text}</small>
    </>
  )
}

export function EntryLimits({ listed, notices, title }: Omit<EntryResults, 'reads'> & { readonly title: string }) {
  const [count, setCount] = useState(PAGE_SIZE)
  const rows = useMemo(
    () => (listed.length > PAGE_SIZE ? groupAlike(listed) : listed.map((first) => ({ first, others: [] }))),
    [listed],
  )
  if (listed.length + notices.length === 0) return null
  return (
    <div className="entry-limits">
      <h3>{title}</h3>
      <ul>
        {rows.slice(0, count).map(({ first, others }) => (
          <li key={`${first.lab.id} ${first.entry} ${first.result.key}`} data-problem={first.result.isProblem}>
            <EntryLimit {...first} />
            {others.length > 0 && (
              <details>
                <summary>
                  The same for {others.length === 1 ? 'another entry' : `${others.length} more entries`}
                </summary>
                {others.join(', ')}
              </details>
            )}
          </li>
        ))}
      </ul>
      {rows.length > count && (
        <button type="button" className="button small" onClick={() => setCount(Infinity)}>
          Show all {rows.length}
        </button>
      )}
      {notices.length > 0 && <p>{notices.join(' ')}</p>}
    </div>
  )
}
