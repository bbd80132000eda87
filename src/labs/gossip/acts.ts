import { act } from '../../lab/declare.ts'
import type { Act } from '../../lab/lab.ts'
import { nodeArgument, replicaActs } from '../../world/replicas/acts.ts'
import type { params } from './params.ts'
import type { GossipEvent } from './run/event.ts'

/** What a user does once. A node that is not named is drawn at random among those that will do. */
export const acts = {
  rumor: act('load', 'Rumor', 'A random node learns something new; the rumor before is forgotten.', {
    icon: 'megaphone',
    key: '1',
    flag: 'rumor',
    args: nodeArgument('Where it begins.'),
    event: ({ node = -1 }) => ({ type: 'rumor', node }),
  }),
  ...replicaActs,
} satisfies Readonly<Record<string, Act<typeof params, GossipEvent>>>
