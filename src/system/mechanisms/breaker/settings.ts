import { createBreakerConfig } from '../../../engines/circuit-breaker/configuration.ts'
import type { BreakerConfig } from '../../../engines/circuit-breaker/policy.ts'
import {
  type BreakerOptions,
  type BreakerSettings,
  libraryDefaults,
  neutralBreakerSettings,
} from '../../../engines/circuit-breaker/profile.ts'
import type { BreakerSpec } from '../../format/types.ts'

export type BreakerKey = Exclude<keyof BreakerSpec, 'profile'>

/** The engine's name for each breaker key of the format. */
export const breakerSettingNames = {
  failureRate: 'failureRateToOpen',
  failures: 'failuresToOpen',
  minimumCalls: 'minimumCalls',
  window: 'windowTime',
  windowCalls: 'windowCalls',
  openWait: 'openWait',
  probes: 'probes',
} as const satisfies Readonly<Record<BreakerKey, keyof BreakerSettings>>

const timeWindowKeys = ['failureRate', 'minimumCalls', 'window', 'openWait'] as const

/** The keys that each profile supports with its library's default trip rule. */
export const breakerKeys: Readonly<Record<BreakerSpec['profile'], readonly BreakerKey[]>> = {
  hystrix: timeWindowKeys,
  polly: timeWindowKeys,
  opossum: timeWindowKeys,
  resilience4j: ['failureRate', 'minimumCalls', 'windowCalls', 'window', 'openWait', 'probes'],
  gobreaker: ['failures', 'openWait', 'probes'],
}

/** Lists the keys that apply to a breaker. resilience4j counts calls, unless `window` selects its time-based window. */
export function activeBreakerKeys(profile: BreakerSpec['profile'], isTimeBased: boolean): readonly BreakerKey[] {
  const inactive = isTimeBased ? 'windowCalls' : 'window'
  return breakerKeys[profile].filter((key) => profile !== 'resilience4j' || key !== inactive)
}

/** Fills in the library's default for each supported key that is not declared. */
export function withLibraryDefaults(breaker: BreakerSpec): BreakerSpec {
  const defaults = libraryDefaults[breaker.profile]
  const entries = activeBreakerKeys(breaker.profile, breaker.window !== undefined).map((key) => [
    key,
    breaker[key] ?? defaults[breakerSettingNames[key]],
  ])
  return { profile: breaker.profile, ...Object.fromEntries(entries) }
}

/** Returns the engine's settings for a breaker: the library's defaults, overridden by the specification. */
export function breakerSettingsOf(breaker: BreakerSpec): BreakerSettings {
  const declared = activeBreakerKeys(breaker.profile, breaker.window !== undefined).map((key) => [
    breakerSettingNames[key],
    breaker[key],
  ])
  return { ...neutralBreakerSettings, ...libraryDefaults[breaker.profile], ...Object.fromEntries(declared) }
}

export const breakerOptionsOf = ({ window }: BreakerSpec): Pick<BreakerOptions, 'window'> => ({
  window: window === undefined ? 'calls' : 'time',
})

export const planBreaker = (breaker: BreakerSpec): BreakerConfig =>
  createBreakerConfig(breaker.profile, breakerSettingsOf(breaker), breakerOptionsOf(breaker))
