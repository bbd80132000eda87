import { memberStates } from '../../../engines/gossip/member.ts'
import { defineFlow } from '../../../machine/flow.ts'

/** How a node merges a peer's membership entries into its own. The model records only merges that change an entry. */
export const mergeFlow = defineFlow({
  title: 'Membership merge',
  wideWrap: 24,
  rows: { tall: ['local . remote', '. compare', '. merged'], narrow: [] },
  subject: 'Merge',
  nodes: {
    local: { label: 'Local state', description: 'Entries of the node’s own table before the merge.', shape: 'step' },
    remote: {
      label: 'Remote state',
      description: 'The entries that a peer sent. Gossip carries recent updates, and a push/pull sync the whole table.',
      shape: 'step',
    },
    compare: {
      label: 'Version<br/>compare',
      description: 'The higher version (incarnation number) wins. At equal versions, the more severe state wins.',
      shape: 'question',
    },
    merged: {
      label: 'Merged state',
      description: 'The node’s entries after the merge, each with its origin.',
      shape: 'end',
      tone: 'fine',
    },
  },
  each: { quiet: true, numbers: ['merge', 'node', 'peer'] },
  edges: {
    reads: { from: 'local', to: 'compare', description: 'The node looks up its own entry for each member.' },
    receives: { from: 'remote', to: 'compare', description: 'A message brings entries from a peer.' },
    updates: {
      from: 'compare',
      to: 'merged',
      description: 'The node stores each winning entry, and gossips those that changed.',
      numbers: ['merge', 'member', 'state', 'version'],
      names: { state: (state) => memberStates[state] ?? 'unknown' },
      reason: 'A peer’s report overrode the local entry, so n{member} is now {state} at version {version}',
    },
  },
})
