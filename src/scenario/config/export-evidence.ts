import type { ExportEvidence } from '../../contract/tools.ts'

/** Describes how an export format was tested. */
export function describeEvidence(evidence: ExportEvidence | undefined): string {
  if (!evidence) return 'Unchecked: this format has not been loaded into the real program.'
  const summary =
    evidence.level === 'compared'
      ? `Compared with ${evidence.tool} in selected scenarios. Other settings may behave differently.`
      : `Validated only: ${evidence.tool} accepted earlier versions of this export. It may not behave as simulated.`
  return evidence.note ? `${summary} ${evidence.note}` : summary
}
