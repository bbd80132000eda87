import type { Params } from '../../../../contract/param.ts'
import { roundToValid } from '../../../../contract/range.ts'
import type { SearchEntry } from './entries.ts'
import { tokenize } from './words.ts'

/** “503 requests” is about the HTTP status, not a count. */
const HTTP_STATUS = /^(?:40[138]|429|499|50[234])$/

/** For a count such as “400 replicas”, returns the settings with that name that accept the number. */
export function findSettingsByCount(entries: readonly SearchEntry[], typed: string): readonly SearchEntry[] {
  const [, digits, noun = ''] = /^(\d[\d,]*) +(\D+)$/.exec(typed) ?? []
  if (digits === undefined || HTTP_STATUS.test(digits)) return []
  const name = tokenize(noun).join()
  return entries.filter(({ lab, setting = '', title }) => {
    const param = (lab?.params as Params | undefined)?.[setting]
    if (param?.kind !== 'number' || tokenize(title).join() !== name) return false
    return roundToValid(param, Number(digits.replaceAll(',', ''))) !== undefined
  })
}
