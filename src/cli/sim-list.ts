import { describeValidValues } from '../api/request.ts'
import { formatParamValue } from '../contract/display/text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Param, Params, ParamValue, ParamValues } from '../contract/param.ts'
import type { LabTools } from '../contract/tools.ts'

function section(title: string, rows: readonly (readonly [name: string, text: string])[]): string {
  const width = Math.max(...rows.map(([name]) => name.length))
  return rows.length === 0
    ? ''
    : `${title}\n${rows.map(([name, text]) => `  ${name.padEnd(width)}  ${text}\n`).join('')}\n`
}

const labelled = ({ label, unit }: { readonly label: string; readonly unit?: string }): string =>
  unit ? `${label} (${unit})` : label

function describeUsage(param: Param): string {
  if (param.kind === 'spec') return ' (use --system file)'
  return param.kind === 'number' ? `; slider ${param.min} to ${param.max}` : ''
}

/** Options are named by their keys, as `--set` takes them. */
function describeValue(param: Param, value: ParamValue | undefined): string {
  if (value === undefined || !['number', 'choice', 'switch'].includes(param.kind)) return ''
  return ` = ${param.kind === 'number' ? formatParamValue(param, value) : value}`
}

/** Lists every lab's ID and the question that it explores. */
export const listLabs = (labs: readonly AnyLab[]): string =>
  section(
    'Labs (use --lab id --list for details)',
    labs.map(({ id, question }) => [id, question]),
  )

/** Lists the keys that command-line options accept for one lab, and each parameter's value in `values`. */
export const listLabKeys = (
  { presets, params, acts, probes }: AnyLab,
  { exporters, maps = [], importers = [] }: LabTools,
  values: ParamValues,
): string =>
  [
    section(
      'Presets (--preset)',
      presets.map(({ key, title }) => [key, title]),
    ),
    section(
      'Parameters (--set, --sweep)',
      Object.entries(params as Params).map(([name, param]) => [
        name + describeValue(param, values[name]),
        `${labelled(param)}: ${describeValidValues(param)}${describeUsage(param)}`,
      ]),
    ),
    section(
      'Acts (--act)',
      Object.entries(acts).map(([name, { args, help }]) => [
        args ? `${name}(${Object.keys(args).join()})` : name,
        help,
      ]),
    ),
    section(
      'Probes (--goal, --probe)',
      Object.entries(probes).map(([name, probe]) => [name, labelled(probe)]),
    ),
    section(
      'Maps (--map)',
      maps.map(({ key, x, y }) => [key, `${x.param} and ${y.param}`]),
    ),
    section(
      'Files (--import)',
      importers.map(({ key, help }) => [key, help]),
    ),
    section(
      'Export formats (--export)',
      exporters.map(({ evidence, key, label }) => [key, `${label} (${evidence?.level ?? 'unchecked'})`]),
    ),
  ].join('')
