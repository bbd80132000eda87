import { act } from '../../contract/declare.ts'
import type { Act } from '../../contract/lab.ts'
import { interceptionActs } from '../../kits/interception.ts'
import { nodeArgument, replicaActs } from '../../kits/replicas/acts.ts'
import type { GossipEvent } from './model/events.ts'
import type { params } from './params/index.ts'

/** User actions. If no target is specified, an eligible one is chosen at random. */
export const acts: Readonly<Record<string, Act<typeof params, GossipEvent>>> = {
  rumor: act('load', 'Start rumor', 'Starts a new rumor at a random node, and draws it instead of the previous one.', {
    icon: 'megaphone',
    key: '1',
    flag: 'rumor',
    args: nodeArgument('The node that originates the rumor.'),
    event: ({ node = -1 }) => ({ type: 'rumor', node }),
  }),
  ...replicaActs,
  ...interceptionActs,
  sendOne: act('load', 'Send one', 'Starts a rumor at a random node, and follows one chain of nodes that pass it on.', {
    icon: 'step-forward',
    key: '2',
    flag: 'one rumor',
    event: () => ({ type: 'sendOne' }),
  }),
}
