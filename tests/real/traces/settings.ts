import type { ClientConfig } from 'pg'
import type { Millis } from '../../../src/base/units.ts'

/** The shop's configuration. Besides the traces, it is all that the model is told. */
export const WORKERS = { web: 20, catalog: 32, orders: 12, payments: 8, mailer: 2 } as const
export const POOL_SIZES = { catalog: 4, orders: 4 } as const
export const POOL_TIMEOUT: Millis = 700
export const CALL_TIMEOUTS = { catalog: 1500, orders: 4000, payments: 1000 } as const

export type ServiceName = keyof typeof WORKERS

/** What a service's process gets in its `SHOP` environment variable, as JSON. */
export interface Deployment {
  readonly name: ServiceName
  readonly ports: Readonly<Record<ServiceName, number>>
  readonly collectorPort: number
  readonly database: ClientConfig
  readonly broker: string
}
