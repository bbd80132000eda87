import { formatNumber } from '../../../base/units.ts'
import type { Diagram } from '../../../contract/lab.ts'
import { populationOf, stateOf } from '../../../engines/cache/cache.ts'
import type { HerdWorld } from '../model/world.ts'
import { type HerdParams, type params, resolveCacheSettings } from '../params.ts'

const graceParts = ['ages', 'graceEnds', 'replaces', 'staysOld', 'replaced', 'dropsStale']

const earlyParts = ['early', 'stale', 'getsOld']
const rareParts = ['looksAgain', 'bypasses', 'givesUp', 'storesOutdated', 'discards', 'fails']

/** Hides the paths of disabled features, and error paths until one is taken. */
function readOmits(values: HerdParams, taken: (part: string) => boolean): readonly string[] {
  const { early, grace } = resolveCacheSettings(values)
  return [
    ...(early !== 'never' || grace > 0 || earlyParts.some(taken) ? [] : earlyParts),
    ...(rareParts.some(taken) ? [] : rareParts),
  ]
}

/** The state and sequence diagrams show the selected cache entry. The flowchart shows reads of all entries. */
export const diagrams: readonly Diagram<typeof params, HerdWorld>[] = [
  {
    key: 'entry',
    tab: 'State machine',
    highlight: ({ cache, trace, watched }) => ({
      current: [stateOf(cache, watched)],
      since: trace.history.at(-1)!.from,
      ...(cache.state.length > 1 && { population: populationOf(cache) }),
    }),
    omits: (values, taken) => (resolveCacheSettings(values).grace > 0 || graceParts.some(taken) ? [] : graceParts),
    reserves: graceParts,
  },
  {
    key: 'read',
    tab: 'Read flow',
    highlight: ({ queries, reads }) => ({
      current: [],
      notes: { query: `${formatNumber(queries.used)} running`, value: formatNumber(reads.fresh + reads.waited) },
    }),
    omits: readOmits,
  },
  {
    key: 'refresh',
    tab: 'Messages',
    highlight: () => ({ current: [] }),
    omits: (values, taken) =>
      resolveCacheSettings(values).scope !== 'none' || taken('wait') ? [] : ['wait', 'again', 'wakes'],
  },
]
