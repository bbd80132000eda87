import { defineMachine } from '../../machine/machine.ts'

/** Numeric watcher states, in the order of `watchMachine.states`. A stalled or drifted agent is still `WATCHING`. */
export const LISTING = 0
export const WATCHING = 1
export const DISCONNECTED = 2

/**
 * The list-and-watch cycle of client-go's reflector. Transitions are not logged because many agents would flood the
 * log.
 */
export const watchMachine = defineMachine({
  title: 'Watch',
  initial: 'listing',
  states: {
    listing: {
      label: 'Listing',
      description: 'The agent has no usable cache, so it requests the full state.',
      tone: 'caution',
    },
    watching: {
      label: 'Watching',
      description: 'The agent caches the desired state and receives every change.',
      tone: 'fine',
    },
    disconnected: {
      label: 'Disconnected',
      description: 'The agent has detected a broken watch stream and will reconnect.',
      tone: 'failed',
    },
    stalled: {
      label: 'Stalled',
      description: 'An event was lost. The connection stays open, but later events wait behind that one.',
      tone: 'caution',
    },
    drifted: {
      label: 'Worker missing',
      description: 'A worker has died, and the agent has not reconciled since.',
      tone: 'caution',
    },
  },
  each: { quiet: true, numbers: ['agent'] },
  edges: {
    listed: {
      from: 'listing',
      to: 'watching',
      label: 'listed',
      description: 'The agent receives the full state and its revision.',
    },
    told: {
      from: 'watching',
      to: 'watching',
      label: 'event',
      description: 'A change event arrives and updates the cache.',
    },
    breaks: {
      from: ['watching', 'listing'],
      to: 'disconnected',
      label: 'disconnect',
      description: 'A partition or a server failure breaks the stream, which the agent detects.',
    },
    resumes: {
      from: 'disconnected',
      to: 'watching',
      label: 'resume',
      description: 'The agent sends its last known revision and receives all later changes.',
    },
    refused: {
      from: 'disconnected',
      to: 'disconnected',
      label: 'no response',
      description: 'The connection fails. The agent retries after a random delay.',
    },
    expired: {
      from: 'disconnected',
      to: 'listing',
      label: '410 Gone',
      description: 'The server has compacted the requested revision, so the agent must list again.',
    },
    lost: { from: 'watching', to: 'stalled', label: 'event lost', description: 'The network drops a change event.' },
    retransmitted: {
      from: 'stalled',
      to: 'watching',
      label: 'TCP resends',
      description: 'TCP retransmits the event, with exponential backoff, until it gets through.',
    },
    workerDies: {
      from: 'watching',
      to: 'drifted',
      label: 'worker dies',
      description: 'The desired state has not changed, so no event follows.',
    },
    repairs: {
      from: 'drifted',
      to: 'watching',
      label: 'reconcile',
      description:
        'At its next resync or event, the agent compares its workers with its cache and replaces the missing ones.',
    },
  },
})
