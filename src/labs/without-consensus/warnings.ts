import type { Warning } from '../../contract/lab.ts'
import type { params } from './params.ts'

/** Warnings about unsafe combinations of settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'readAnswers',
    when: ({ readAnswers, writeAnswers }) => readAnswers + writeAnswers <= 3,
    text:
      'With R = {readAnswers} and W = {writeAnswers} on three replicas, the quorums need not overlap, so a read ' +
      'can miss a write.',
    acts: [{ at: 2000, do: 'cut' }],
    failure: { probe: 'staleHomes', atLeast: 0.001 },
    until: 20_000,
    message: 'A read returned a stale price after the new price was acknowledged.',
    example: { shared: 'price' },
    fix: { readAnswers: 2, writeAnswers: 2 },
  },
]
