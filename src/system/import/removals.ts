import { parseKey } from '../format/address.ts'
import { removeCall, removeTraffic } from '../format/edit.ts'
import { callsOf, targetKey } from '../format/operations.ts'
import type { SystemSpec } from '../format/types.ts'
import { type ImportChoices, isSamePair } from './write/index.ts'

/**
 * Removes the calls and traffic sources that the user found wrong from a system and its text. Entry points have been
 * chosen by now, so a service that loses its caller does not become one.
 */
export function applyRemovals(
  text: string,
  { services, traffic }: SystemSpec,
  { removedCalls = [], removedTraffic = [] }: ImportChoices,
): string {
  let rest = text
  for (const { call, key, operation } of services.flatMap(callsOf)) {
    const { address } = parseKey(key)
    const isRemoved = removedCalls.some((pair) => isSamePair(pair, { from: operation.service.name, to: call.to }))
    if (isRemoved && address.kind === 'call') rest = removeCall(rest, address)
  }
  return traffic.reduceRight(
    (kept, source, index) => (removedTraffic.includes(targetKey(source)) ? removeTraffic(kept, index) : kept),
    rest,
  )
}
