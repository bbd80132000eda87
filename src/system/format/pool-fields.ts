import { duration, integer, type Section } from './field.ts'
import { MAX_POOL_SIZE, UNLIMITED } from './limits.ts'

export const poolSection: Section = {
  label: 'Connection pool',
  help: 'Connections that each replica keeps to one service, for all of its calls to it. An attempt holds one until it ends.',
  fields: {
    size: integer('Pool size', 'The maximum number of connections per replica.', {
      default: 10,
      max: MAX_POOL_SIZE,
      usual: [1, 200],
      capacity: ['limit', 'pooled connections'],
      realKey: 'maximumPoolSize',
    }),
    timeout: duration('Pool timeout', 'How long an attempt waits for a free connection. 0 means no limit.', {
      default: 30_000,
      valueNames: { 0: 'None' },
      realKey: 'connectionTimeout',
    }),
    idleTimeout: duration(
      'Pool idle timeout',
      'Opens connections on demand, and closes those that stay unused for this long. With 0, all of them stay open.',
      { default: 0, valueNames: { 0: 'Never' }, realKey: 'idleTimeoutMillis' },
    ),
  },
}

/** The settings of a service that concern the connections to it. */
export const serverFields = {
  maxConnections: integer(
    'Connection limit',
    'Open connections, idle or not, above which one replica refuses new ones. ' +
      'Leave out reserved slots: 3 by default in PostgreSQL.',
    {
      max: UNLIMITED,
      usual: [10, 5000],
      capacity: ['limit', 'connections'],
      realKey: 'max_connections',
    },
  ),
  idleTimeout: duration(
    'Server idle timeout',
    'The service closes a pooled connection that stays unused for this long.',
    {
      min: 1,
      realKey: 'keepAliveTimeout',
    },
  ),
}
