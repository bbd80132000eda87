import type { Progress } from '../../../../../course/answers/progress.ts'
import { SYSTEM } from '../../../../state/session/system.ts'

/** The name of a system that has no title. */
export const DEFAULT_NAME = 'My system'

interface LegacySystem {
  readonly name: string
  readonly text: string
  readonly draft: string | undefined
  readonly changed: 0
}

/** Finds the title without the YAML parser, which only the builder loads. */
const findTitle = (text: string): string | undefined => /^title: *(["']?)(.{1,80}?)\1(?: +#.*)? *$/m.exec(text)?.[2]

const toSystem = (text: string, draft?: string): LegacySystem => ({
  name: findTitle(text) ?? DEFAULT_NAME,
  text,
  draft,
  changed: 0,
})

/**
 * Separates progress from the systems that release 0.3.0 kept in it: the last edited text, and a draft with the text
 * that it was typed over. That text can be another system.
 */
export function splitLegacySystems(labs: Progress['labs']): { labs: Progress['labs']; systems: LegacySystem[] } {
  const { drafts, draft, draftOver, ...progress } = labs[SYSTEM] ?? {}
  const text = drafts?.[SYSTEM]
  const base = draftOver || text || ''
  const systems = [
    ...(text && (!draft || base !== text) ? [toSystem(text)] : []),
    ...(draft ? [toSystem(base, draft)] : []),
  ]
  return { labs: labs[SYSTEM] ? { ...labs, [SYSTEM]: progress } : labs, systems }
}
