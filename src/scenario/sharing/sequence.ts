import * as v from 'valibot'
import { type Bookmark, bookmarkSchema } from './bookmark.ts'

/** An ordered list of bookmarks from any labs, for a presentation. */
export interface Sequence {
  readonly title: string
  readonly moments: readonly Bookmark[]
}

/** Maximum number of bookmarks in a sequence. */
export const MAX_BOOKMARKS = 100

export const UNTITLED = 'Untitled sequence'

/** A sequence in browser storage or in a backup. */
export const sequenceSchema: v.GenericSchema<unknown, Sequence> = v.object({
  title: v.optional(v.string(), UNTITLED),
  moments: v.pipe(
    v.array(bookmarkSchema),
    v.checkItems((_, index) => index < MAX_BOOKMARKS, `exceeds the limit of ${MAX_BOOKMARKS} bookmarks`),
  ),
})
