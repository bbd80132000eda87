// The texts that were typed or pasted into an import dialog. They are kept in session storage, which survives a reload
// but is in no backup, because manifests and configuration files can contain secrets.

import * as v from 'valibot'
import { tryParseJson } from '../../../../base/json.ts'
import { readStoredText, storeText, toScopedKey } from '../../../state/storage/storage.ts'

/** With these limits, one dialog takes at most a fifth of a tab's quota of about 5 million characters. */
const MAX_TEXTS = 5
const MAX_LENGTH = 1_000_000

const session = (): Storage => sessionStorage
const keyOf = (dialog: string): string => `${toScopedKey('setpoint.import')} ${dialog}`

/** Lists the texts that have not been imported, newest first. */
export function listTypedTexts(dialog: string): readonly string[] {
  const stored = tryParseJson(readStoredText(keyOf(dialog), session) ?? '')
  return v.is(v.array(v.string()), stored) ? stored : []
}

/** Saves `text` in place of the text that it was edited from. An empty `text` only forgets `before`. */
export function saveTypedText(dialog: string, text: string, before = ''): void {
  const others = listTypedTexts(dialog).filter((other) => other !== before && other !== text)
  let room = MAX_LENGTH
  const kept = [text, ...others].filter((each) => {
    const fits = each.trim() !== '' && each.length <= room
    if (fits) room -= each.length
    return fits
  })
  storeText(keyOf(dialog), JSON.stringify(kept.slice(0, MAX_TEXTS)), session)
}
