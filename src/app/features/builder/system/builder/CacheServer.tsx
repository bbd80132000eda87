import type { CacheSpec, SystemSpec } from '../../../../../system/format/types.ts'
import { ChoiceControl } from '../../../../ui/controls/ChoiceControl.tsx'
import { chooseCacheServer } from './edits.ts'
import { listCacheServers, type Part } from './parts.ts'

/** Chooses the service that holds the entries of a cache. */
export function CacheServer({ spec, cache }: { readonly spec: SystemSpec; readonly cache: Part }) {
  const { server = '' } = cache.values as CacheSpec
  const options = [
    ['', { label: 'None', help: 'Lookups take no time and cannot fail.' }],
    ...listCacheServers(spec, cache.key).map(({ key, title }) => [
      key,
      { label: title, help: `Lookups call ${title}.` },
    ]),
  ]
  const help = cache.section.otherKeys!['server']!
  return (
    <ChoiceControl
      param={{
        kind: 'choice',
        group: 'mechanism',
        as: 'menu',
        label: 'Cache server',
        help,
        default: '',
        options: Object.fromEntries(options),
      }}
      value={server}
      original={server}
      onChange={(name) => chooseCacheServer(cache.key, name)}
    />
  )
}
