import type { Preferences } from '../../state/storage/preferences.ts'
import { type DiagramFacts, INCIDENT_SPAN } from './facts.ts'

/** The fields of a link, besides the settings, with which it still opens the plain Overview. */
const PLAIN_FIELDS =
  'v s presetVersion seed acts plus at stop goals trial say picture speed playing captionAt end'.split(' ')

/** Lists the acts that precede a link's position, each with the time since then. */
function listPastActs(path: string): readonly { readonly age: number; readonly text: string }[] {
  const query = new URLSearchParams(path.split('?')[1])
  const position = Number.parseFloat(query.get('at') ?? '0')
  return [...`${query.get('acts')};${query.get('plus')}`.matchAll(/(?:^|;)([\d.]+):?([^;]*)/g)]
    .map(([, time, text = '']) => ({ age: position - Number(time), text }))
    .filter(({ age }) => age > 0)
}

/** Whether a link that `findChangedSettings` accepts opens with the diagram of an incident. */
export const opensInIncident = ({ incident }: DiagramFacts, path: string): boolean =>
  incident !== undefined && listPastActs(path).length > 0

/**
 * Returns the settings that a link changes in the poster's diagram at any time, or undefined unless it surely opens
 * with that diagram. `path` is what follows the lab in the link's fragment.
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
  const version = query.get('presetVersion') ?? query.get('v') ?? (query.has('s') ? '1' : '')
  const earlier = Object.entries(facts.earlier ?? {}).find(([key]) => key === version)?.[1]
  const { incident } = facts
  if (incident && Number.parseFloat(query.get('at') ?? '0') > 0) {
    const areActsKnown = listPastActs(path).every(
      ({ age, text }) => age <= INCIDENT_SPAN && incident.acts.includes(text),
    )
    if (preset !== 'play' || edited.length > 0 || earlier || !areActsKnown) return undefined
  }
  const changed = [
    ...edited,
    ...(earlier ?? []),
    // A saved link without a preset states every setting itself, so no preset's values apply.
    ...(preset === '' && query.has('s') ? [] : (facts.presets[preset] ?? [])),
    ...acts.split(/\W+/).flatMap((word) => (Object.hasOwn(facts.acts, word) ? facts.acts[word]! : word)),
  ]
  return changed.some((name) => facts.shaping.includes(name)) ? undefined : changed
}
