/** A run starts after this many passed checks or probes, which are simulated for every replica. */
export const successThresholdLimits = { max: 1000, reason: 'each pod starts with this many passed checks' } as const

export const wholePercent = { step: 0.01, reason: 'Envoy uses whole percentages' } as const
