import type { Preferences } from '../../state/storage/preferences.ts'
import type { DiagramFacts } from './facts.ts'

/** The fields of a link, besides the settings, with which it still opens the plain Overview. */
const PLAIN_FIELDS = 'v s seed acts plus at stop goals trial say picture speed playing captionAt end'.split(' ')

/**
 * Returns the settings that a link changes in the poster's diagram at any time, or undefined unless it surely opens with
 * that diagram. `path` is what follows the lab in the link's fragment.
 */
export function findChangedSettings(
  facts: DiagramFacts,
  path: string,
  preferences: Partial<Preferences> & { readonly view?: string | undefined },
): readonly string[] | undefined {
  const [, preset = '', text = ''] = /^(?:\/([^?]*))?\??(.*)/.exec(path) ?? []
  const query = new URLSearchParams(text)
  const fields = [...query.keys()].filter((key) => !PLAIN_FIELDS.includes(key))
  // A lab's bare address opens its lesson.
  if (path === '' || !Object.hasOwn(facts.presets, preset) || preferences.sideBySide) return undefined
  if (fields.some((key) => !Object.hasOwn(facts.values, key))) return undefined
  const view = path === '/play' ? '' : (query.get('picture') ?? preferences.view)
  if (view && view !== facts.view) return undefined
  const acts = `${query.get('acts') ?? ''};${query.get('plus') ?? ''}`
  const edited = fields.filter((name) => query.get(name) !== facts.values[name])
  if (facts.followsIncidents) {
    const times = [...acts.matchAll(/(?:^|;)([\d.]+)/g)].map(([, time]) => Number(time))
    const calmUntil = preset === 'play' && edited.length === 0 ? Math.min(...times) : 0
    if (Number.parseFloat(query.get('at') ?? '0') > calmUntil) return undefined
  }
  const changed = [
    ...edited,
    ...(query.has('v') ? [] : (facts.presets[preset] ?? [])),
    ...acts.split(/\W+/).flatMap((word) => (Object.hasOwn(facts.acts, word) ? facts.acts[word]! : word)),
  ]
  return changed.some((name) => facts.shaping.includes(name)) ? undefined : changed
}
