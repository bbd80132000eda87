import * as v from 'valibot'
import { dictionary } from '../../base/salvage.ts'

/** The format of `DrillWork` that this release writes. */
export const DRILL_WORK_VERSION = 1

/** The user's work on one drill. Field names are part of the storage format. */
export interface DrillRecord {
  /** The drill and its answer, as in the `d` of a link. */
  readonly packed: string
  /** Time of the last change, in milliseconds since the epoch. */
  readonly time: number
  /** The topic of the weakness. It would reveal the answer, so it is stored only once the drill is solved. */
  readonly solved?: string | undefined
}

export interface DrillWork {
  readonly version: number
  /** By the drill's ID. */
  readonly records: Readonly<Record<string, DrillRecord>>
}

/** Drills in browser storage and in backups. */
export const drillWorkSchema: v.GenericSchema<unknown, DrillWork> = v.looseObject({
  version: v.number(),
  records: dictionary(v.looseObject({ packed: v.string(), time: v.number(), solved: v.optional(v.string()) })),
})
