import * as v from 'valibot'
import { tryParseJson } from '../../../../base/json.ts'
import { dictionary, type Salvaged, salvage } from '../../../../base/salvage.ts'
import { bookmarkSchema } from '../../../../scenario/sharing/bookmark.ts'
import { NO_QUESTION, NOTEBOOK_HEADINGS, type Notebook } from './notebook.ts'

const VERSION = 1

const finite = v.pipe(v.number(), v.finite())

/** An exported note. Metadata has defaults, so that a damaged timestamp does not cost the user the text. */
export const noteSchema = v.object({
  id: v.string(),
  question: v.optional(v.picklist([...NOTEBOOK_HEADINGS.keys()]), NO_QUESTION),
  text: v.string(),
  moments: v.optional(v.array(bookmarkSchema), []),
  written: v.optional(finite, 0),
  changed: v.optional(finite, 0),
})

const entrySchema = v.looseObject({
  ...noteSchema.entries,
  removed: v.optional(v.boolean(), false),
  edits: v.optional(dictionary(finite), {}),
})

/** The notebook in browser storage and in backups. */
export const notebookSchema = v.object({ version: v.literal(VERSION), entries: v.array(entrySchema) })

/** Serializes a notebook for browser storage. */
export const serializeNotebook = (entries: Notebook): string => JSON.stringify({ version: VERSION, entries })

/** Reads the usable entries of a stored notebook. Never throws. */
export function parseNotebook(json: string): Salvaged<Notebook> {
  const { value, problems } = salvage(notebookSchema, tryParseJson(json))
  return { value: value?.entries, problems }
}
