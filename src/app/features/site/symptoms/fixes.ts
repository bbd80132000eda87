import { type RenderedExport, renderExport } from '../../../../scenario/config/export.ts'
import { type DiffLine, diffLines } from '../../../ui/diff-lines.ts'
import { buildScenario, type SymptomCase } from './scenarios.ts'
import type { SymptomFix } from './symptom.ts'

/** A fix that the user can select, with its configuration file if it has one. */
export interface FixOption extends SymptomFix {
  readonly key: string
  readonly label: string
  readonly file?: RenderedExport
  readonly diff: readonly DiffLine[]
}

/** Separates the fixes that a system can express from those whose export has limitations. */
export function listFixes(symptomCase: SymptomCase): Readonly<Record<'offered' | 'unsupported', readonly FixOption[]>> {
  const { lab, exporters, symptom, inputs } = symptomCase
  const findExporter = (name: string | false) => exporters.find(({ key }) => key === name)
  const before = buildScenario(symptomCase).params
  const options = Object.entries(symptom.fixes(inputs)).map(([key, fix]): FixOption => {
    const exporter = findExporter(key)
    if (!exporter) return { ...fix, key, label: fix.name, diff: [] }
    const after = buildScenario(symptomCase, fix.params).params
    const currentText = findExporter(fix.replaces ?? key)?.text(before) ?? ''
    const diff = diffLines(currentText, exporter.text(after))
    return { ...fix, key, label: exporter.label, file: renderExport(lab, exporter, after), diff }
  })
  const unsupported = options.filter(({ file }) => file && file.limitations.length > 0)
  return { offered: options.filter((option) => !unsupported.includes(option)), unsupported }
}
