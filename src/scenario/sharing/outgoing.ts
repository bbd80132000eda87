// Removes text that a run does not need before it is shared. A design or a system is the user's own text, and its prose
// and comments may hold passwords or host names, which nobody can see in a compressed link. Every link and file for
// other people passes through here. What the browser stores for the user keeps its full text.
import { SPEC } from '../../contract/derive.ts'
import { DESIGN, designOf } from '../../contract/design/design-slot.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { ParamValues } from '../../contract/param.ts'
import { asSystem } from '../../contract/system/lab.ts'
import type { SharedScenario } from '../scenario.ts'
import { parseRecord, serializeRecord } from '../value-text.ts'
import { encodeShortLink } from './codec.ts'
import { serializeScenarioFile } from './file.ts'
import { withPackedText, withUnpackedText } from './packing.ts'

/** The link fields that can contain a design or a system. Actions cannot, because neither changes during a run. */
const TEXT_FIELD = /(?<=[?&])(design|spec|versus)=([^&]*)/g

/** Whether a link may hold a design or a system, so that `toOutgoingLink` needs its lab. */
export const mayHoldText = (link: string): boolean => link.search(TEXT_FIELD) >= 0

/**
 * Removes from a link the Markdown around its diagrams, and any comments in its diagrams and systems that do not affect
 * the run. The rest is left exactly as written, so that a stored link from an earlier release keeps its meaning.
 */
export const toOutgoingLink = (link: string, lab: AnyLab): string =>
  link.replace(TEXT_FIELD, (field, key: string) => {
    const value = new URLSearchParams(field.replaceAll('+', '%2B')).get(key)!
    const params = key === 'versus' ? parseRecord(value) : { [key]: value }
    const changed = withPackedText(findNeededTexts(params, lab))
    if (Object.keys(changed).length === 0) return field
    return `${key}=${changed[key] ?? encodeURIComponent(serializeRecord({ ...params, ...changed }))}`
  })

/** Returns the design or system in a link's parameters with unneeded text removed. Unchanged ones are omitted. */
function findNeededTexts(params: ParamValues, lab: AnyLab): ParamValues {
  const texts = withUnpackedText(params, () => undefined)
  const readers = { [DESIGN]: lab.designSlot, [SPEC]: asSystem(lab) }
  const changed = Object.entries(readers).flatMap(([name, reader]) => {
    const text = texts[name]
    const needed = reader && typeof text === 'string' && text !== '' ? reader.withoutComments(text) : text
    return needed === text ? [] : [[name, needed]]
  })
  return Object.fromEntries(changed)
}

/** Encodes a run as a link for others, without the `#`. */
export const encodeOutgoingLink = (shared: SharedScenario, lab: AnyLab): string =>
  toOutgoingLink(encodeShortLink(shared, lab), lab)

/**
 * Writes a run as a scenario file for sharing, without the Markdown around its diagrams. Comments stay, because a user
 * can see them in a file, unlike in a link.
 */
export function serializeOutgoingFile(
  shared: SharedScenario,
  { designSlot }: AnyLab,
  unread?: readonly string[],
): string {
  const { scenario, otherRun } = shared
  const withoutProse = (params: ParamValues): ParamValues =>
    designSlot && designOf(params) ? { ...params, [DESIGN]: designSlot.withoutProse(designOf(params)) } : params
  return serializeScenarioFile(
    {
      ...shared,
      scenario: { ...scenario, params: withoutProse(scenario.params) },
      otherRun: otherRun?.kind === 'settings' ? { ...otherRun, overrides: withoutProse(otherRun.overrides) } : otherRun,
    },
    unread,
  )
}
