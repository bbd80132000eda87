import { memberMachine } from '../../../engines/gossip/member-machine.ts'
import { createPartRegistry } from '../../../machine/part.ts'
import { mergeFlow } from './merge-flow.ts'
import { rumorMachine } from './rumor-machine.ts'

/** Assigns numeric ids to the transitions in this lab's diagrams. */
export const partRegistry = createPartRegistry({ rumor: rumorMachine, members: memberMachine, merge: mergeFlow })
