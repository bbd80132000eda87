/** Where the learner is in a lab's outline: the `kind` and `key` of one of its entries. */
export interface OutlinePlace {
  readonly kind: string
  readonly key: string
}

export const LESSON: OutlinePlace = { kind: 'lesson', key: '' }
