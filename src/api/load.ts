import type { AnyLab } from '../contract/lab.ts'
import { PLAY } from '../contract/play.ts'
import { quoteUntrusted } from '../scenario/notice.ts'
import { presetScenario, type SharedScenario, specScenario } from '../scenario/scenario.ts'
import { parseDisplayOptions } from '../scenario/sharing/bookmark.ts'
import type { LinkTarget } from '../scenario/sharing/codec.ts'
import type { FileReadResult } from '../scenario/sharing/file.ts'
import { SetpointError } from './error.ts'
import { suggestionSuffix } from './notation.ts'

const MAX_LISTED_ERRORS = 10

/** A scenario before options are applied. */
export interface LoadedScenario {
  readonly lab: AnyLab
  readonly shared: SharedScenario
  readonly notices: readonly string[]
  /**
   * Where the scenario came from, if the user did not supply it. If a configuration is then imported, it keeps only the
   * load and faults of a `preset`, and nothing of a `placeholder`.
   */
  readonly origin?: 'preset' | 'placeholder'
  /** If the scenario began as an imported configuration, the settings that the import could not read. */
  readonly unread?: readonly string[] | undefined
}

/** Returns the lab with this ID, or throws `SetpointError` with suggestions. */
export function requireLab(id: string, labs: readonly AnyLab[]): AnyLab {
  const ids = labs.map((lab) => lab.id)
  const lab = labs[ids.indexOf(id)]
  if (lab) return lab
  throw new SetpointError(`Unknown lab ${quoteUntrusted(id)}${suggestionSuffix(id, ids)}`)
}

/** Loads a preset, by default the lab's first. Throws `SetpointError` for an unknown key. */
export function fromPreset(lab: AnyLab, preset: string | undefined): LoadedScenario {
  const keys = lab.presets.map(({ key }) => key)
  if (preset !== undefined && !keys.includes(preset))
    throw new SetpointError(`${lab.id} has no preset ${quoteUntrusted(preset)}${suggestionSuffix(preset, keys)}`)
  return { lab, shared: { scenario: presetScenario(lab, preset), breakpoints: [] }, notices: [], origin: 'preset' }
}

/**
 * Returns the scenario to search for breaking points if the client names only a lab: the Play preset, as on the page.
 */
export const fromLabAlone = (lab: AnyLab): LoadedScenario => ({
  ...fromPreset(lab, lab.play && PLAY),
  origin: 'placeholder',
})

/** Loads the scenario that a compiled system describes. */
export const fromSystem = (lab: AnyLab): LoadedScenario => ({
  lab,
  shared: { scenario: specScenario(lab), breakpoints: [] },
  notices: [],
})

/** Accepts a parsed link or file only if all of it is valid. The page repairs such input; a check must not. */
export function fromParsed(read: LinkTarget | FileReadResult, source: string, labs: readonly AnyLab[]): LoadedScenario {
  if (read.kind === 'unreadable') throw new SetpointError(read.notice)
  if (read.kind === 'unknown') requireLab(read.name, labs)
  if (read.kind !== 'lab') throw new SetpointError(`The link ${quoteUntrusted(source)} does not point to a lab.`)
  if (read.errors.length > 0) throw new SetpointError(`Invalid scenario: ${listErrors(read.problems)}.`)
  const marked = ('unread' in read && read.unread) || parseDisplayOptions(source).unread?.split(',')
  const lab = requireLab(read.shared.scenario.lab, labs)
  const unread = marked?.filter((key) => Object.hasOwn(lab.params, key))
  return { lab, shared: read.shared, notices: read.notices, unread }
}

const listErrors = (errors: readonly string[]): string =>
  errors.slice(0, MAX_LISTED_ERRORS).join('; ') +
  (errors.length > MAX_LISTED_ERRORS ? `; and ${errors.length - MAX_LISTED_ERRORS} more errors` : '')
