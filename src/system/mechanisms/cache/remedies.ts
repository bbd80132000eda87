import { formatDuration } from '../../../base/units.ts'
import type { OppositeFault } from '../../../contract/system/remedies.ts'
import { linkName } from '../names.ts'
import { slowdown } from '../opposite-faults.ts'
import { duration, type Remedies, type Site, safeTimeout } from '../remedy.ts'

const flush = ({ edge, plan }: Site): OppositeFault | false =>
  edge?.cache !== undefined && {
    condition: `when the cache ${linkName(plan, edge)} is flushed`,
    act: `${edge.key}.flush`,
  }

export const cacheRemedies: Remedies = {
  tradeOffs: [
    {
      name: 'cache',
      settings: ['cache'],
      text: 'A cache that absorbs more load serves older data, and the service behind it gets that load back when it is empty.',
      faults: [flush, slowdown],
    },
  ],
  edge(evidence, edge) {
    const { key } = edge
    const link = linkName(evidence.plan, edge)
    const timeout = safeTimeout(evidence, edge)
    return [
      edge.cache !== undefined && {
        label: `Coalesce cache misses ${link}`,
        reason: 'Concurrent misses of one key then share a single call.',
        set: { [`${key}.cache.coalesce`]: true },
      },
      edge.lookupFor !== undefined &&
        edge.timeout > timeout && {
          label: `Time out cache lookups ${link} after ${formatDuration(timeout)}`,
          reason: 'A lookup that fails is a miss, so waiting long for the cache server gains nothing.',
          set: { [`${key}.timeout`]: duration(timeout) },
        },
    ]
  },
}
