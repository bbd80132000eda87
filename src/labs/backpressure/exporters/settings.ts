import type { Millis } from '../../../base/units.ts'
import type { CreditConfig } from '../../../engines/backpressure/credit.ts'
import type { LimitConfig } from '../../../engines/backpressure/limit/config.ts'
import type { QueueConfig } from '../../../engines/backpressure/queue.ts'
import { creditConfigOf, limitConfigOf, queueConfigOf } from '../model/config.ts'
import type { PressureParams } from '../params/index.ts'

/** The queue, producer and consumer settings that exporters need. */
export interface QueueExportSettings {
  readonly queue: QueueConfig
  readonly credit: CreditConfig
  readonly limit: LimitConfig
  /** Maximum number of items processed concurrently. */
  readonly consumers: number
  /** Mean processing time per item. */
  readonly serviceTime: Millis
}

/** Collects the settings that exporters need. */
export const exportSettingsOf = (params: PressureParams): QueueExportSettings => ({
  queue: queueConfigOf(params),
  credit: creditConfigOf(params),
  limit: limitConfigOf(params),
  consumers: params.consumers,
  serviceTime: params.serviceTime,
})

/** Rounds to six significant digits to remove floating-point error. */
export const roundSignificant = (value: number): number => Number(value.toPrecision(6))
