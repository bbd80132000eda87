// Whose answer the teacher opened from the gradebook. The name is not in the link, so the browser's history never has it.
let reviewed: { readonly answer: string | null; readonly learner: string } | undefined

export function startReview(link: string, learner: string): void {
  reviewed = { answer: new URLSearchParams(link.split('?')[1]).get('answer'), learner }
}

/** Returns undefined unless the query is that of the link which the teacher last followed. */
export const findReviewedLearner = (query: URLSearchParams): string | undefined =>
  query.has('review') && query.get('answer') === reviewed?.answer ? reviewed.learner : undefined
