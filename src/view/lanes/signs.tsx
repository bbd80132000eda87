import type { ReactNode } from 'react'
import type { LaneLooks } from '../../contract/lanes.ts'
import { PeriodSign } from './LaneRow.tsx'
import { MarkSign } from './Marks.tsx'

/** Lists the legend's entries for the named states and the kinds of mark. `only` selects them by key. */
export function listSigns(
  { looks = {}, markLooks = {} }: Partial<LaneLooks>,
  only?: ReadonlySet<string>,
): readonly (readonly [sign: ReactNode, label: string])[] {
  return [...Object.entries(looks), ...Object.entries(markLooks)].flatMap(([key, look]) => {
    if (look.label === undefined || only?.has(key) === false) return []
    const sign = 'shape' in look ? <MarkSign key={key} {...look} /> : <PeriodSign key={key} {...look} />
    return [[sign, look.label] as const]
  })
}
