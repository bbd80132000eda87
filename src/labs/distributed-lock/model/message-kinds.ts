/** Message kinds are small integers so that they can be stored in typed arrays. */
export const ACQUIRE = 1
export const RETRY = 2
export const GRANT = 3
export const HELD = 4
export const QUEUED = 5
/** Tells a queued client that it now holds the lock. */
export const HANDOFF = 6
/** Tells a waiting client that the lock is free and it should retry. */
export const WAKE_UP = 7
export const EXTEND = 8
export const EXTENDED = 9
/** Asks the service whether a token is still valid. */
export const CHECK = 10
export const VALID = 11
export const NOT_HOLDER = 12
export const RELEASE = 13
export const RELEASED = 14
/** Removes a client from the wait queue. */
export const LEAVE = 15
/** The service registers a new token with the storage. */
export const PUBLISH = 16
export const PUBLISHED = 17
/** A new holder registers its token with the storage. */
export const REGISTER_TOKEN = 18
export const TOKEN_REGISTERED = 19
export const WRITE = 20
export const ACCEPTED = 21
export const REJECTED = 22
/** A candidate reads the Lease from the API server. */
export const READ = 23
export const LEASE = 24
export const UPDATE = 25
export const UPDATED = 26
export const CONFLICT = 27

/** Arrow labels, indexed by message kind. */
export const messageLabels: readonly string[] = [
  '',
  'acquire',
  'retry',
  'granted',
  'held',
  'queued',
  'handoff',
  'wake-up',
  'heartbeat',
  'extended',
  'check token',
  'valid',
  'not holder',
  'release',
  'released',
  'leave queue',
  'new token',
  'registered',
  'register token',
  'registered',
  'write',
  'accepted',
  'rejected',
  'read Lease',
  'Lease',
  'update Lease',
  'updated',
  'conflict',
]

/** Names for use in a sentence, indexed by message kind. */
export const messageNouns: readonly string[] = [
  '',
  'acquire request',
  'retry',
  'grant',
  '“held” response',
  '“queued” response',
  'handoff',
  'wake-up',
  'heartbeat',
  'heartbeat response',
  'token check',
  '“valid” response',
  '“not holder” response',
  'release',
  'release response',
  'request to leave the queue',
  'token registration',
  'registration response',
  'token registration',
  'registration response',
  'write',
  'write acknowledgement',
  'write rejection',
  'Lease read',
  'Lease',
  'Lease update',
  'update response',
  'conflict response',
]

/** The component that handles a message. */
export type Receiver = 'service' | 'client' | 'storage'

const forService = [ACQUIRE, RETRY, EXTEND, CHECK, RELEASE, LEAVE, PUBLISHED, READ, UPDATE]
const forStorage = [PUBLISH, REGISTER_TOKEN, WRITE]

/** The receiving component, indexed by message kind. */
export const receivers: readonly Receiver[] = messageLabels.map((_, kind) =>
  forService.includes(kind) ? 'service' : forStorage.includes(kind) ? 'storage' : 'client',
)
