import type { Warning } from '../../contract/lab.ts'
import type { params } from './params.ts'

/** Warnings about conflicting settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'shapedTo',
    when: ({ modem, scheduler, shapedTo }) => modem && scheduler !== 'fifo' && (shapedTo === 0 || shapedTo >= 1),
    text:
      'Traffic is not shaped below the link rate, so the queue forms in the modem, ' +
      'where the scheduler has no effect.',
    failure: { probe: 'callP50', atLeast: 100, for: 1000 },
    until: 10_000,
    message: 'Voice packets wait in the modem behind the uploads.',
    example: { scheduler: 'fqCodel', modem: true },
    fix: { shapedTo: 0.9 },
  },
]
