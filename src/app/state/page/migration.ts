// Converts the runs that releases up to 0.12.0 stored in a browser tab. In those, a comparison of settings had the kind
// `tuning`, and kept the timed setting changes that it had removed from the run. Those changes become an undo step.
import * as v from 'valibot'
import { isRecord } from '../../../base/json.ts'
import { sortActs, withSettings } from '../../../scenario/scenario.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import type { PlayState } from '../session/session.ts'

const values = v.record(v.string(), v.union([v.number(), v.string(), v.boolean()]))
const replacedSchema = v.object({ params: values, acts: v.array(v.object({ at: v.number(), set: values })) })

/**
 * The old field with the timed setting changes that a comparison had removed. It stays in storage until the run opens,
 * because reading it needs the lab.
 */
export const earlierFields = { replacedSettings: v.optional(v.unknown()) }

/** Converts a stored state whose comparison has the kind `tuning`, before it is validated. */
export function migratePlayState(stored: unknown): unknown {
  if (!isRecord(stored) || !isRecord(stored['comparison'])) return stored
  const { kind, tuning, ...wayBack } = stored['comparison']
  if (kind !== 'tuning' || !isRecord(tuning)) return stored
  const { before: overrides, replaced: replacedSettings, ...fields } = tuning
  return { ...stored, comparison: { ...wayBack, ...fields, kind: 'settings', overrides }, replacedSettings }
}

/**
 * Returns the stored run with the timed changes that an old comparison had replaced, or undefined if there are none.
 */
export function migrateReplacedRun<Stored extends { run: string; comparison?: PlayState['comparison'] | undefined }>(
  stored: Stored | undefined,
  read: (stored: Stored) => PlayState | undefined,
): PlayState | undefined {
  const earlier = v.safeParse(v.object({ replacedSettings: replacedSchema }), stored)
  if (!earlier.success || stored?.comparison?.kind !== 'settings') return undefined
  const { ownRun, furthest = 0 } = stored.comparison
  const shown = read({ ...stored, run: ownRun ?? stored.run, comparison: undefined })
  if (!shown) return undefined
  // `ownRun` was stored with its timed changes intact, so there is nothing to restore.
  if (ownRun !== undefined) return { ...shown, furthest }
  const { acts, params } = earlier.output.replacedSettings
  const restored = withSettings(shown.scenario, params)
  return {
    ...shown,
    scenario: { ...restored, acts: sortActs([...restored.acts, ...acts]) },
    position: { ...shown.position, event: LAST_EVENT },
    furthest: Math.max(furthest, shown.furthest),
  }
}
