import type { Warning } from '../../contract/lab.ts'
import type { params } from './params/index.ts'

/** Warnings for conflicting settings. */
export const warnings: readonly Warning<typeof params>[] = [
  {
    param: 'suspectAfter',
    when: ({ heartbeatInterval, suspectAfter }) => suspectAfter <= heartbeatInterval,
    text:
      'The suspect timeout does not exceed the heartbeat interval ({heartbeatInterval}), so healthy nodes are ' +
      'suspected between heartbeats.',
    failure: { probe: 'falseSuspicions', atLeast: 1 },
    until: 10_000,
    message: 'A healthy node is suspected.',
    example: { nodes: 20, watch: 'heartbeat', suspectAfter: 800 },
    fix: { suspectAfter: 10_000 },
  },
]
