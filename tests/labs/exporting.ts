import type { AnyLab } from '../../src/contract/lab.ts'
import { defaults, type ParamValues } from '../../src/contract/param.ts'
import { type RenderedExport, renderExport } from '../../src/scenario/config/export.ts'

/** Returns a function that exports a lab's default settings, overridden by `set`. */
export const exporterOf =
  (lab: AnyLab) =>
  (key: string, set: ParamValues = {}, name?: string): RenderedExport => {
    const exporter = lab.exporters.find((candidate) => candidate.key === key)
    if (!exporter) throw new Error(`${lab.id} has no ${key} export`)
    return renderExport(lab, exporter as never, { ...defaults(lab.params), ...set } as ParamValues, { name })
  }
