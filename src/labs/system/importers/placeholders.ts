import { isMap, isScalar, parseDocument } from 'yaml'
import { specOf } from '../../../contract/derive.ts'
import type { ParamValues } from '../../../contract/param.ts'
import { listSettings } from '../spec/settings.ts'
import type { SystemSpec } from '../spec/types.ts'
import { pathOf } from '../spec/write.ts'
import type { GuessKey } from './graph.ts'
import { PLACEHOLDER, PLACEHOLDER_RATE, placeholders } from './topology.ts'

/** Returns those of the parameter `keys` that still have the example value that an import gave them. */
export function findPlaceholders(spec: SystemSpec, params: ParamValues, keys: readonly string[]): readonly string[] {
  const text = specOf(params)
  if (keys.length === 0 || !text.includes(`#${PLACEHOLDER}`)) return []
  const document = parseDocument(text)
  function isMarked(key: string): boolean {
    const path = pathOf(key)
    if (path[0] === 'traffic') {
      const source = document.getIn(path.slice(0, -1), true) ?? document.get('traffic', true)
      return isMap(source) && source.get('rate') === PLACEHOLDER_RATE && !!source.comment?.startsWith(PLACEHOLDER)
    }
    const node = document.getIn(path, true)
    return isScalar(node) && node.comment === PLACEHOLDER && node.value === placeholders[path.at(-1) as GuessKey]
  }
  return listSettings(spec)
    .filter(({ key, value }) => keys.includes(key) && params[key] === value && isMarked(key))
    .map(({ key }) => key)
}
