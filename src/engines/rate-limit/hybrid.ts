import { UNLIMITED_KEYS } from './keyed-store.ts'
import type { TiersConfig } from './tiers.ts'

/** Hybrid limiter settings. Rates and windows use the same time unit. */
export interface HybridSettings {
  readonly burstRate: number
  readonly burstCapacity: number
  readonly userLimit: number
  readonly userWindow: number
  readonly addressLimit: number
  readonly addressWindow: number
}

/**
 * Combines a per-user burst bucket, a per-user sustained window and a per-IP window. All are checked before any is
 * charged.
 */
export const createHybridConfig = (numbers: HybridSettings, keys = UNLIMITED_KEYS): TiersConfig => ({
  commit: 'together',
  keys,
  tiers: [
    {
      name: 'burst',
      by: 'user',
      limit: { kind: 'tokenBucket', rate: numbers.burstRate, capacity: numbers.burstCapacity },
    },
    {
      name: 'sustained',
      by: 'user',
      limit: { kind: 'slidingLog', limit: numbers.userLimit, window: numbers.userWindow, edge: 'halfOpen' },
    },
    {
      name: 'address',
      by: 'address',
      limit: { kind: 'slidingLog', limit: numbers.addressLimit, window: numbers.addressWindow, edge: 'halfOpen' },
    },
  ],
})

/** The naive hybrid limiter, including its bugs: each tier is charged even if a later tier rejects the request. */
export const createReferenceHybridConfig = (numbers: HybridSettings): TiersConfig => ({
  commit: 'asItGoes',
  keys: UNLIMITED_KEYS,
  tiers: [
    {
      name: 'burst',
      by: 'user',
      limit: { kind: 'referenceTokenBucket', rate: numbers.burstRate, capacity: numbers.burstCapacity },
    },
    {
      name: 'sustained',
      by: 'user',
      limit: { kind: 'referenceSlidingWindow', limit: numbers.userLimit, window: numbers.userWindow },
    },
    {
      name: 'address',
      by: 'address',
      limit: { kind: 'referenceSlidingWindow', limit: numbers.addressLimit, window: numbers.addressWindow },
    },
  ],
})
