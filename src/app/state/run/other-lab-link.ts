import { type FileSettings, findTies } from '../../../scenario/config/shared-settings.ts'
import { withDisplayOptions } from '../../../scenario/sharing/bookmark.ts'
import { toImportLink } from './show-breaking-point.ts'

/**
 * Encodes a link to the run that the same imported file gives in another lab. It goes in the `also` option of the link
 * to `own`, and its `ties` option names the settings that must follow changes to `own`.
 */
export function toOtherLabLink(own: FileSettings, other: FileSettings): string {
  const { assumed, lab, params, unread } = other
  const scenario = { lab: lab.id, semantics: lab.semantics, seed: 1, params, acts: [] }
  return withDisplayOptions(toImportLink(lab, scenario, assumed, '', unread), { ties: findTies(own, other).join() })
}
