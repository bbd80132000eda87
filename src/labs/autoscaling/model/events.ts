import type { Millis } from '../../../base/units.ts'
import type { TimerTick } from '../../../kits/control/timer.ts'

export type ScalingEvent =
  /** Processes the requests of the last 250 ms. */
  | { readonly type: 'tick' }
  /** Timers for metric collection, policy evaluation and random crashes. */
  | TimerTick<'sample' | 'evaluate' | 'crash'>
  /** An instance phase change or cooldown expiry. */
  | { readonly type: 'stage' | 'timer' }
  | { readonly type: 'kill'; readonly position: number }
  | { readonly type: 'sendOne' }
  | { readonly type: 'surge'; readonly factor: number; readonly lasts: Millis }
  /** Crashes a fraction of the instances. */
  | { readonly type: 'outage'; readonly share: number }
  /** The user sets the instance count manually. */
  | { readonly type: 'byHand'; readonly instances: number }

/** Random stream names. They seed the generators and must not change. */
export const streams = ['arrivals', 'startUps', 'noise', 'pods', 'crashes', 'victims'] as const

export type RandomStreamName = (typeof streams)[number]
