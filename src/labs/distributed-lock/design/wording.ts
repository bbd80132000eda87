import type { DesignWording } from '../../../contract/design/design-wording.ts'

/** The lock's vocabulary in plain words. */
export const wording: DesignWording = {
  triggers: {
    acquire: 'a client asks to acquire',
    extend: 'a client asks to extend',
    release: 'a client asks to release',
    restart: 'the service restarts',
    'after ttl': 'the time to live ends',
  },
  conditions: {
    valid: 'the sender holds the lock',
    'in line >= {1}': '{} [client is|clients are] waiting',
    'extensions >= {10}': '{} [heartbeat has|heartbeats have] arrived',
  },
  actions: {
    deny: 'deny the lock',
    grant: 'grant the lock',
  },
}

/** The client's vocabulary in plain words. */
export const clientWording: DesignWording = {
  triggers: {
    write: 'a write is ready',
    granted: 'the lock is granted',
    refused: 'the token is rejected',
    renewed: 'a heartbeat succeeds',
    'no answer': 'a heartbeat times out',
    released: 'the lock is released',
    crashed: 'the client crashes',
    'after ttl': 'the time to live ends',
  },
  conditions: {
    'left < {100 ms}': 'the lease has {} left',
    'held > {1 s}': 'the lock has been held for {}',
    'misses in a row >= {2}': '{} timed out in a row',
  },
  actions: {
    write: 'send the write',
    'look first': 'check the token, then write',
    stop: 'abandon the write',
  },
  variables: { left: 'time left on the lease', held: 'time that the lock has been held' },
}
