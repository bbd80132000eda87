import './breaking-points.css'
import { ChevronDown } from 'lucide-react'
import { useEffect, useId, useState } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { labsWithBreakingPoints } from '../../../../labs/catalog.ts'
import { citeResult } from '../../../../scenario/breaking-points/citation.ts'
import { type BreakingPointResult, findFailingValue } from '../../../../scenario/breaking-points/result.ts'
import { describeBreakingPoint } from '../../../../scenario/breaking-points/text.ts'
import { offerUnknowns } from '../../../state/lesson/setting-focus.ts'
import { findImportedConfig, selectImport } from '../../../state/page/imported-config.ts'
import { showBreakingPoint } from '../../../state/run/show-breaking-point.ts'
import { useSession } from '../../../state/session/session.ts'
import { Quantities } from '../../../ui/Emphasis.tsx'
import { useLayout } from '../../../ui/layout.ts'
import { useNarratedNote } from '../../../ui/narrated-notes.ts'
import { EntryLimits, useEntryResults } from './EntryLimits.tsx'
import { ExportOffer } from './ExportOffer.tsx'
import { idOf, type ListEntry, openInItsLab } from './listed-runs.ts'
import { ResultScale } from './ResultScale.tsx'
import { cancelSearch, followSettings, inOrderOf, startSearch, useBreakingPoints } from './store.ts'
import { revealQuestion, UnreadSettings } from './UnreadSettings.tsx'

/** The most results that fit a laptop screen with their explanations expanded. With more, they start collapsed. */
const MAX_UNFOLDED = 2
/** The most results that fit below a tablet's stage with their colored bars. */
const MAX_SCALES_ON_TABLET = 3

/** The ID of the form that asks for the load and the backend. */
const LOAD_FORM = 'load'

interface ResultProps extends ListEntry {
  /** The result that this breaking point had before the user last changed the settings. */
  readonly earlier: BreakingPointResult | undefined
  /** True if the result comes from a lab other than the open one. */
  readonly isElsewhere: boolean
  /** True while the result shown is still that of the previous settings, because the new search has not reached it. */
  readonly isOutdated: boolean
  /** True if the list of deciding settings should start collapsed, so that all results fit the screen. */
  readonly isCompact: boolean
}

/**
 * Returns a note on the result for the previous settings: "Before the change: Holds up to 20 s. Breaks from 30 s."
 * Empty if there is no previous result, or its values are the same.
 */
function describeEarlier({ earlier, lab, result }: ResultProps): string {
  const listValues = (each: BreakingPointResult): string => {
    const { breaksLabel, holdsLabel } = describeBreakingPoint(lab, each)
    return [holdsLabel, breaksLabel].filter(Boolean).join('. ')
  }
  const before = earlier && listValues(earlier)
  return before && before !== listValues(result) ? `Before the change: ${before}.` : ''
}

/**
 * Shows the settings on which a breaking point depends, with a button for entering real values for the assumed ones.
 */
function Causes({ sentences, ...entry }: ResultProps & { readonly sentences: string }) {
  const { assumed, isElsewhere, lab, result } = entry
  const unknown = [
    ...Object.keys(result.dependsOn),
    ...Object.keys(result.decidedBy).filter((key) => assumed.includes(key)),
  ]
  const enter = (): void => {
    if (isElsewhere) void openInItsLab(entry)
    offerUnknowns(lab, [...unknown, ...assumed])
  }
  return (
    <div className="breaking-point-causes">
      <p>
        <Quantities text={sentences} />
      </p>{' '}
      {unknown.length > 0 && (
        <button type="button" aria-label={`Enter yours: ${result.question}`} onClick={enter}>
          Enter yours
        </button>
      )}
    </div>
  )
}

function Result(props: ResultProps) {
  const { assumed, isCompact, isElsewhere, isOutdated, lab, reads, result } = props
  const unread = result.blockedBy?.filter((key) => !assumed.includes(key)) ?? []
  const text = describeBreakingPoint(lab, result, assumed)
  const failing = findFailingValue(result.whatIf ?? result)
  const isCalculated = result.working !== undefined
  const before = describeEarlier(props)
  const citation = citeResult(lab, result, reads)
  const id = useId()
  const [choice, setChoice] = useState<boolean>()
  // The list can be collapsed only if it has no assumed value, because an assumption limits the result's validity.
  const canCollapse = text.decidedBy !== '' && !Object.keys(result.decidedBy).some((key) => assumed.includes(key))
  const isOpen = !canCollapse || (choice ?? (!isCompact || !failing))
  const causes = `${isOpen ? text.decidedBy : ''} ${text.dependsOn}`.trim()
  const show = (): void => {
    if (!failing || isOutdated) return
    if (isElsewhere) void openInItsLab(props, failing)
    else showBreakingPoint(result.key, failing)
  }
  const answer = (): void => {
    revealQuestion(unread.length > 0 ? idOf(props) : LOAD_FORM)
    void openInItsLab(props)
  }
  return (
    <li className="breaking-point" data-outdated={isOutdated || undefined} data-calculated={isCalculated || undefined}>
      <h3 id={id}>
        {canCollapse ? (
          <button type="button" aria-expanded={isOpen} onClick={() => setChoice(!isOpen)}>
            {text.title}
            <ChevronDown size={14} aria-hidden />
          </button>
        ) : (
          text.title
        )}
      </h3>
      {isElsewhere && <small>In the lab “{lab.title}”</small>}
      <p className="breaking-point-verdict">
        {isOutdated && 'Before the change: '}
        <Quantities text={text.verdict} />{' '}
        {text.exceeded && (
          <b>
            <Quantities text={text.exceeded} />
          </b>
        )}
      </p>
      {result.status === 'searched' && !result.whatIf && !isCalculated && <ResultScale result={result} text={text} />}
      {result.blockedBy && isElsewhere && (
        <button type="button" className="button small" aria-describedby={id} onClick={answer}>
          Answer in its lab
        </button>
      )}
      {unread.length > 0 && !isElsewhere && <UnreadSettings id={idOf(props)} lab={lab} names={unread} />}
      {failing && (
        <button type="button" className="button small" aria-describedby={id} aria-disabled={isOutdated} onClick={show}>
          Show it break
        </button>
      )}
      {before && (
        <p className="breaking-point-earlier">
          <Quantities text={before} />
        </p>
      )}
      {causes && <Causes {...props} sentences={causes} />}
      {citation && <p className="breaking-point-citation">{citation.text}</p>}
    </li>
  )
}

/** Asks once for the assumed values that the open lab's results wait for. */
function LoadForm({ lab, listed }: { readonly lab: AnyLab; readonly listed: readonly ListEntry[] }) {
  const own = listed.filter((entry) => entry.lab.id === lab.id)
  const names = own.flatMap(({ assumed, result }) => result.blockedBy?.filter((key) => assumed.includes(key)) ?? [])
  if (names.length === 0) return null
  return (
    <div className="breaking-points-load">
      <p>Give your load and backend to get the remaining results.</p>
      <UnreadSettings id={LOAD_FORM} lab={lab} names={[...new Set(names)]} />
    </div>
  )
}

/** Calculates what the imported files decide beyond the runs that are searched: their problems and other entries. */
function useOtherEntries(lab: AnyLab) {
  const importId = useSession(selectImport)?.importId
  const configs = labsWithBreakingPoints.flatMap((id) => {
    const config = findImportedConfig(importId, id)
    return config ? [[id, config] as const] : []
  })
  const text = findImportedConfig(importId, lab.id)?.texts.at(-1)
  const chosen =
    text?.wanted === undefined ? undefined : Object.fromEntries(configs.map(([id, { name }]) => [id, name]))
  return useEntryResults(text?.files, { chosen, searched: configs.map(([id]) => id) })
}

/** Shows the calculated limits of the imported entry until the search, which needs a worker, has its first results. */
function ImportedLimits({ lab }: { readonly lab: AnyLab }) {
  const importId = useSession(selectImport)?.importId
  const chosen = Object.fromEntries(
    labsWithBreakingPoints.flatMap((id) => {
      const config = findImportedConfig(importId, id)
      return config ? [[id, config.name]] : []
    }),
  )
  const { listed } = useEntryResults(findImportedConfig(importId, lab.id)?.texts.at(-1)?.files, { chosen })
  return (
    <EntryLimits title="Limits, as imported" listed={listed.filter(({ result }) => !result.isProblem)} notices={[]} />
  )
}

function SearchStatus() {
  const { failure, progress, status } = useBreakingPoints()
  if (status === 'done') return null
  const isSearching = status === 'searching'
  return (
    <div className="breaking-points-search">
      {isSearching ? (
        <progress aria-label="Searching for breaking points" value={progress?.done} max={progress?.total} />
      ) : (
        <p>{status === 'failed' ? `The search failed. ${failure}` : 'The search was cancelled.'}</p>
      )}
      <button type="button" className="button small" onClick={isSearching ? cancelSearch : startSearch}>
        {isSearching ? 'Cancel' : 'Search again'}
      </button>
    </div>
  )
}

/**
 * The panel that lists how much load, or how severe a fault, the current settings tolerate before the system fails. The
 * search runs only while the panel is mounted.
 */
export default function BreakingPoints({ lab }: { readonly lab: AnyLab }) {
  useEffect(followSettings, [])
  const { earlier, lab: searched, progress, results, status } = useBreakingPoints()
  const found = results.map(idOf)
  const outdated = status === 'searching' ? earlier.filter((entry) => !found.includes(idOf(entry))) : []
  const shown = searched === lab.id ? inOrderOf(earlier, [...results, ...outdated]) : []
  const { listed: others, notices, reads } = useOtherEntries(lab)
  const layout = useLayout()
  const count = Math.max(progress?.total ?? 0, shown.length)
  const isCompact = layout === 'phone' || count > MAX_UNFOLDED
  const isDense = layout === 'phone' || (layout === 'tablet' && count > MAX_SCALES_ON_TABLET)
  const [first] = status === 'done' ? shown : []
  useNarratedNote(
    'breaking-points',
    first && `${first.result.question} ${describeBreakingPoint(first.lab, first.result).verdict}`,
  )
  return (
    <div className="breaking-points" data-dense={isDense} aria-busy={status === 'searching'}>
      <EntryLimits title="Problems in the file" listed={others.filter(({ result }) => result.isProblem)} notices={[]} />
      <ul>
        {shown.map((entry) => (
          <Result
            key={idOf(entry)}
            {...entry}
            reads={reads[entry.lab.id]}
            earlier={earlier.find((each) => idOf(each) === idOf(entry))?.result}
            isElsewhere={entry.lab.id !== lab.id}
            isOutdated={outdated.includes(entry)}
            isCompact={isCompact}
          />
        ))}
      </ul>
      {status === 'searching' && shown.length === 0 && <ImportedLimits lab={lab} />}
      <LoadForm lab={lab} listed={shown} />
      <SearchStatus />
      <ExportOffer lab={lab} listed={shown} />
      <EntryLimits
        title="Other entries, as imported"
        listed={others.filter(({ result }) => !result.isProblem)}
        notices={notices}
      />
    </div>
  )
}
