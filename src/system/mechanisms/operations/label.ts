import { formatPercent } from '../../../base/units.ts'
import { callsPerRequest, usualRepeats } from '../../format/operations.ts'
import type { Plan } from '../../model/plan.ts'
import type { Edge } from '../../model/topology.ts'

/** Labels an arrow with its operations, share of the requests, repeats and use of connections: "browse: scan 20% ×3". */
export function describeFrequency(
  { operations }: Plan,
  { fromOperation, operation, position }: Edge,
): string | undefined {
  const caller = operations[fromOperation]
  const call = caller?.calls[position]
  const share = call ? callsPerRequest(call, caller.calls) / usualRepeats(call) : 1
  const repeats = call ? Number(usualRepeats(call).toFixed(1)) : 1
  const names = [caller?.name, operations[operation]!.name].filter((name) => name !== undefined).join(': ')
  const parts = [names, share < 1 - 1e-9 && formatPercent(share), repeats > 1 && `×${repeats}`]
  const connection = [
    call?.transaction !== 'none' && call?.transaction.toUpperCase(),
    call?.balancePer === 'connection' && 'per connection',
  ]
  return [...parts, ...connection].filter(Boolean).join(' ') || undefined
}
