import { defineMachine } from '../../../machine/machine.ts'

/** A node's epidemic state for the current rumor. The lab adds `down` to the engine's three states. */
export const rumorMachine = defineMachine({
  title: 'Rumor state of a node',
  rows: { folded: ['ignorant telling', '. silent'] },
  initial: 'ignorant',
  states: {
    ignorant: {
      label: 'Not heard',
      description: 'The node has not received the rumor yet. The literature calls it susceptible.',
      tone: 'idle',
    },
    telling: {
      label: 'Spreading',
      description: 'The node has the rumor and is spreading it. The literature calls it infective.',
      tone: 'fine',
    },
    silent: {
      label: 'Done',
      description: 'The node has the rumor but has stopped spreading it. The literature calls it removed.',
      tone: 'fine',
    },
    down: { label: 'Down', description: 'The node has crashed or left, and has lost its state.', tone: 'failed' },
  },
  edges: {
    begins: {
      from: 'ignorant',
      to: 'telling',
      label: 'gets rumor',
      description: 'A new rumor begins at this node.',
      numbers: ['node', 'rumor'],
      message: 'Rumor {rumor} began at n{node}',
      tone: 'fine',
    },
    hears: {
      from: 'ignorant',
      to: 'telling',
      label: 'gets rumor',
      description: 'The node receives the rumor for the first time and starts spreading it in its next round.',
      reason: 'It got the rumor from n{teller} in round {round}, so {informed} nodes are now informed',
      numbers: ['node', 'teller', 'round', 'informed'],
      rule: 'first delivery to node {node}, from node {teller} in round {round}',
      message: 'Node n{teller} informed n{node} in round {round} ({informed} informed)',
      tone: 'fine',
    },
    knew: {
      from: 'telling',
      to: 'telling',
      label: 'duplicate',
      description: 'The node sent the rumor to a peer that already had it.',
      reason: 'It sent the rumor to n{told}, which already had it',
      numbers: ['node', 'told', 'round'],
      message: 'Node {node} sent a duplicate to node {told}',
      quiet: true,
    },
    lost: {
      from: 'telling',
      to: 'telling',
      label: 'if lost',
      description: 'The message was dropped, blocked by a partition, or sent to a node that is down.',
      reason: 'Its message to n{told} did not arrive',
      numbers: ['node', 'told', 'round'],
      message: 'A rumor message from node {node} to node {told} was lost',
      tone: 'failed',
      quiet: true,
    },
    tires: {
      hasProgress: true,
      from: 'telling',
      to: 'silent',
      label: 'stops spreading',
      description: 'The stop rule triggered, so the node no longer sends the rumor.',
      numbers: ['node', 'vain', 'round'],
      rule: 'stop rule {interest} with k = {k} triggered after {vain} counted messages',
      message: 'Node n{node} stopped spreading the rumor in round {round}',
      tone: 'caution',
    },
    falls: {
      from: ['ignorant', 'telling', 'silent'],
      to: 'down',
      label: 'goes down',
      description: 'The node crashes or leaves, and loses the rumor.',
      reason: 'It went down, and keeps no rumor',
      numbers: ['node', 'informed'],
      message: 'Node n{node} went down',
      tone: 'failed',
    },
    returns: {
      from: 'down',
      to: 'ignorant',
      label: 'comes up',
      description: 'The node joins or restarts without the rumor.',
      reason: 'It came up without the rumor',
      numbers: ['node'],
      message: 'Node n{node} came up',
    },
  },
})

/** The diagram's states by the engine's codes. */
export const rumorStates = ['ignorant', 'telling', 'silent'] as const
