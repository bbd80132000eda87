/** The most work that piled up in one place. */
export interface Peak {
  readonly at: number
  /** The name of the service or queue. */
  readonly part: string
  readonly count: number
  /** Follows the count: "messages in queue mail". */
  readonly noun: string
}

/** A time during which a system was degraded or failing. */
export interface UnhealthyPeriod {
  readonly from: number
  /** Null if it lasts until the end of the run. */
  readonly to: number | null
  /** Its worst status. */
  readonly status: 'degraded' | 'failing'
  readonly lost: number
  readonly stuck: number
  /** The faults and changes since the previous period. */
  readonly actions: readonly { readonly at: number; readonly text: string }[]
  /** The diagnosed causes in time order. `part` is the key of a service, queue or call, and `text` is from the worst moment. */
  readonly causes: readonly {
    readonly from: number
    readonly duration: number
    readonly kind: string
    readonly part: string
    readonly text: string
  }[]
  /** In time order. */
  readonly peaks: readonly Peak[]
}

/** What happened in a system's run. Amounts of work are in requests and messages. */
export interface Story {
  readonly useful: number
  readonly lost: number
  /** Requests that are overdue at the end, and not yet in `lost` because their clients still wait. */
  readonly stuck: number
  readonly periods: readonly UnhealthyPeriod[]
}
