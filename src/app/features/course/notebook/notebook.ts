import type { Millis } from '../../../../base/units.ts'
import type { Bookmark } from '../../../../scenario/sharing/bookmark.ts'

/** Headings indexed by an entry's `question`. The Markdown importer matches them, so their text must not change. */
export const NOTEBOOK_HEADINGS = [
  'Other notes',
  'What makes distributed control harder than centralized control?',
  'How do you handle partial failures in control systems?',
  'When should you use reactive and when proactive control?',
  'What role does observability play in control?',
] as const

/** The `question` value of a general note. */
export const NO_QUESTION = 0
/** Maximum characters that can be typed into an entry. Merges and imports never truncate longer text. */
export const MAX_ENTRY_LENGTH = 20_000
/** Maximum size of the serialized notebook, in characters. */
export const MAX_NOTEBOOK_SIZE = 2_000_000
/** Separates the two texts of a concurrent edit. */
export const CONFLICT_MARK = '\n\n*Written in another tab at the same time:*\n\n'
const REMOVED_RETENTION: Millis = 30 * 24 * 3_600_000

/** An entry in an exported file. Times are Unix milliseconds. */
export interface Note {
  readonly id: string
  /** An index into `NOTEBOOK_HEADINGS`. */
  readonly question: number
  /** Markdown. */
  readonly text: string
  readonly moments: readonly Bookmark[]
  readonly written: Millis
  readonly changed: Millis
}

/** An entry in browser storage. */
export interface NotebookEntry extends Note {
  /** Soft-deletion flag. `changed` is then the deletion time. */
  readonly removed: boolean
  /** Version vector: the number of edits from each tab. */
  readonly edits: Readonly<Record<string, number>>
}

/** Entries with distinct ids, the oldest first. */
export type Notebook = readonly NotebookEntry[]

/** The editable fields of an entry. */
export type EntryChange = Partial<Pick<NotebookEntry, 'text' | 'moments' | 'removed'>>

const compare = (a: string, b: string): number => Number(a > b) - Number(a < b)
const find = (notebook: Notebook, id: string): NotebookEntry | undefined => notebook.find((entry) => entry.id === id)
const bookmarkKey = ({ link, caption }: Bookmark): string => `${link} ${caption}`
const contentKey = ({ question, text, moments }: Note): string =>
  JSON.stringify([question, text, moments.map(bookmarkKey)])

const withEntry = (notebook: Notebook, entry: NotebookEntry): Notebook =>
  [...notebook.filter(({ id }) => id !== entry.id), entry].sort((a, b) => a.written - b.written || compare(a.id, b.id))

/** Returns true if an entry has no text and no bookmarks. */
export const isBlankNote = ({ text, moments }: Note): boolean => text === '' && moments.length === 0

/** The entries for a question that are not deleted. */
export const entriesForQuestion = (notebook: Notebook, question: number): Notebook =>
  notebook.filter((entry) => entry.question === question && !entry.removed)

/** Creates an empty entry. Ids are deterministic so that two tabs answering the same question merge their text. */
export function createBlankEntry(notebook: Notebook, question: number): NotebookEntry {
  let count = 1
  while (find(notebook, `${question}-${count}`)) count += 1
  return {
    id: `${question}-${count}`,
    question,
    text: '',
    moments: [],
    written: 0,
    changed: 0,
    removed: false,
    edits: {},
  }
}

const countEdit = (tab: string, edits: NotebookEntry['edits'] = {}): NotebookEntry['edits'] => ({
  ...edits,
  [tab]: (edits[tab] ?? 0) + 1,
})

/** Applies a tab's edit to an entry, adding the entry if it is new. */
export function applyEntryEdit(
  notebook: Notebook,
  entry: NotebookEntry,
  change: EntryChange,
  tab: string,
  now: Millis,
): Notebook {
  const before = find(notebook, entry.id) ?? { ...entry, written: now }
  return withEntry(notebook, { ...before, ...change, changed: now, edits: countEdit(tab, before.edits) })
}

/** Drops entries that were deleted more than 30 days ago. */
export const purgeRemovedEntries = (notebook: Notebook, now: Millis): Notebook =>
  notebook.filter(({ removed, changed }) => !removed || now - changed <= REMOVED_RETENTION)

/**
 * Merges two copies of a notebook commutatively. A descendant version replaces its ancestor. Concurrent edits retain
 * both texts, the earlier first, and an edit wins over a deletion.
 */
export const mergeNotebooks = (mine: Notebook, theirs: Notebook): Notebook =>
  theirs.reduce((all, entry) => withEntry(all, mergeEntries(find(all, entry.id) ?? entry, entry)), mine)

const contains = (a: NotebookEntry, b: NotebookEntry): boolean =>
  Object.entries(b.edits).every(([tab, count]) => (a.edits[tab] ?? 0) >= count)

function mergeEntries(a: NotebookEntry, b: NotebookEntry): NotebookEntry {
  const inOrder = (a.changed - b.changed || compare(JSON.stringify(a), JSON.stringify(b))) <= 0
  const [early, late] = inOrder ? [a, b] : [b, a]
  if (contains(late, early)) return late
  if (contains(early, late)) return early
  const known = new Set(early.moments.map(bookmarkKey))
  const tabs = Object.keys({ ...early.edits, ...late.edits })
  return {
    ...late,
    text: bothTexts(early.text, late.text),
    moments: [...early.moments, ...late.moments.filter((bookmark) => !known.has(bookmarkKey(bookmark)))],
    written: Math.min(early.written, late.written),
    removed: early.removed && late.removed,
    edits: Object.fromEntries(tabs.map((tab) => [tab, Math.max(early.edits[tab] ?? 0, late.edits[tab] ?? 0)])),
  }
}

function bothTexts(early: string, late: string): string {
  if (late.startsWith(early)) return late
  return early.startsWith(late) ? early : early + CONFLICT_MARK + late
}

export interface NoteImportResult {
  readonly notebook: Notebook
  readonly added: readonly NotebookEntry[]
  /** Number of identical notes that were skipped. */
  readonly same: number
  /** Number of notes with an existing id but different content, which were added as new entries. */
  readonly different: number
}

/** Adds notes to a notebook without changing existing text. */
export function mergeImportedNotes(before: Notebook, notes: readonly Note[], tab: string): NoteImportResult {
  const present = before.filter(({ removed }) => !removed)
  const known = new Set(present.map(contentKey))
  const unknown = notes.filter((note) => !known.has(contentKey(note)))
  let notebook = before
  const added = unknown.map((note) => {
    const old = find(notebook, note.id)
    const preservesId = note.id !== '' && (!old || contentKey(old) === contentKey(note))
    const id = preservesId ? note.id : createBlankEntry(notebook, note.question).id
    const entry = { ...note, id, removed: false, edits: countEdit(tab, find(notebook, id)?.edits) }
    notebook = withEntry(notebook, entry)
    return entry
  })
  const different = unknown.filter(({ id }) => find(present, id)).length
  return { notebook, added, same: notes.length - unknown.length, different }
}
