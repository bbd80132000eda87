import type { Params, ParamValues } from '../../contract/param.ts'
import type { Exporter } from '../../contract/tools.ts'
import { applicable, kubernetesName } from '../../formats/export.ts'
import type { SharedExporter } from '../../kits/exporters/exporter.ts'
import { filterGuessed } from '../format/guesses.ts'
import type { Plan } from '../model/plan.ts'
import type { System } from '../model/system.ts'
import { listOmitted, type Owner } from './omissions.ts'

export type SystemExporter = Exporter<Params>

/** One mechanism of one service or call, as a source of exports. `format` is the key of a shared exporter. */
interface Mechanism<Settings> {
  readonly owner: Owner
  /** The YAML path of the mechanism, which prefixes the exporter's key. */
  readonly path: string
  /** Prefixes the exporter's label: "orders rate limit". */
  readonly title: string
  /** The service whose name the file uses. */
  readonly service: string
  readonly settingsOf: (plan: Plan, format: string, params: ParamValues) => Settings
  /** The paths, within the owner, of the settings that reach the file. The header names all others as omitted. */
  readonly expresses: (settings: Settings, format: string) => readonly string[]
  /** The keys of the replica counts and request rates from which the file's numbers are calculated. */
  readonly sizedBy?: (format: string) => readonly string[]
  /** Limitations in addition to the format's own. */
  readonly limitations?: (plan: Plan, format: string) => readonly string[]
}

/** Converts a service name to one that needs no quoting or escaping in any format. */
export function exportName(name: string): string {
  const plain = kubernetesName(name).replace(/^-/, '')
  const isSafe = /^[a-z]/.test(plain) && !/^(true|false|yes|no|on|off|y|n|null)$/.test(plain)
  return isSafe ? plain : kubernetesName(`service-${plain}`.slice(0, 63))
}

/** Adapts shared exporters to a mechanism of a system. */
export const bindExporters = <Settings>(
  { planOf, spec }: System,
  formats: readonly SharedExporter<Settings>[],
  { expresses, limitations, owner, path, service, settingsOf, sizedBy, title }: Mechanism<Settings>,
): readonly SystemExporter[] =>
  formats.map((format) => {
    const current = (params: ParamValues): Settings => settingsOf(planOf(params), format.key, params)
    return {
      key: `${path}.${format.key}`,
      label: `${title}: ${format.label}`,
      language: format.language,
      scope: owner.scope,
      evidence: format.evidence,
      text: (params, name = exportName(service)) => format.text(current(params), name),
      omits: (params) => listOmitted(planOf(params).spec, owner, expresses(current(params), format.key)),
      limitations(params) {
        const guessed = filterGuessed(spec, params, sizedBy?.(format.key) ?? [])
        return applicable(
          ...(format.limitations?.(current(params)) ?? []),
          ...(limitations?.(planOf(params), format.key) ?? []),
          guessed.length > 0 &&
            `This file is sized with values that an import guessed. Set ${guessed.join(', ')} and export it again.`,
        )
      },
    }
  })
