import { type ImportChoices, isSamePair, type ServicePair } from '../../../../../system/import/write/index.ts'

export const toggle = (names: readonly string[] | undefined, name: string, isIn: boolean): readonly string[] => [
  ...(names ?? []).filter((other) => other !== name),
  ...(isIn ? [name] : []),
]

export const hasPair = (pairs: readonly ServicePair[] | undefined, pair: ServicePair): boolean =>
  pairs?.some((other) => isSamePair(other, pair)) === true

/** Adds or removes the calls between two services. The opposite choice, if the user made it, is taken back instead. */
export function chooseCall(choices: ImportChoices, pair: ServicePair, isMade: boolean): ImportChoices {
  const [own, opposite] = isMade ? (['calls', 'removedCalls'] as const) : (['removedCalls', 'calls'] as const)
  return hasPair(choices[opposite], pair)
    ? { ...choices, [opposite]: choices[opposite]!.filter((other) => !isSamePair(other, pair)) }
    : { ...choices, [own]: [...(choices[own] ?? []), pair] }
}

export const chooseService = (choices: ImportChoices, name: string, isIn: boolean): ImportChoices => ({
  ...choices,
  omitted: toggle(choices.omitted, name, !isIn),
})

/** `target` is the key of the service or operation that receives the traffic. */
export const chooseTraffic = (choices: ImportChoices, target: string, isIn: boolean): ImportChoices => ({
  ...choices,
  removedTraffic: toggle(choices.removedTraffic, target, !isIn),
})
