import type { AnyLab } from '../../contract/lab.ts'
import { nameSetting } from '../../scenario/run-summary.ts'
import { type DecidingSetting, listChanged } from './setting.ts'

/** Names the settings that decided, with the values at which a replay lacks most of the harm: `“TTL” at 5 s`. */
export const nameReplayedSettings = (lab: AnyLab, { params, set }: DecidingSetting): string =>
  listChanged(params, set)
    .map((name) => nameSetting(lab, name, set[name]!))
    .join(' and ')
