import type { Params } from '../../../contract/param.ts'
import type { Exporter } from '../../../contract/tools.ts'
import { envoySchema, validated } from '../../../formats/export-evidence.ts'
import type { PressureParams, params } from '../params/index.ts'
import { exportEnvoyAdaptive, exportEnvoyOverload } from './envoy.ts'
import { exportNetty, exportReactiveStreams } from './java.ts'
import { type PressureTarget, pressureLimitations } from './limitations.ts'
import { exportNodeStream } from './node.ts'
import type { QueueExportSettings } from './settings.ts'
import { exportSettingsOf } from './settings.ts'
import { exportTrafficControl } from './traffic-control.ts'

/** An exporter that takes engine settings instead of lab parameters. */
export interface PressureExporter extends Pick<Exporter<Params>, 'label' | 'language' | 'evidence'> {
  readonly key: PressureTarget
  readonly text: (numbers: QueueExportSettings) => string
}

export const pressureExporters: readonly PressureExporter[] = [
  {
    key: 'node',
    label: 'Node stream',
    evidence: validated('Node.js 20'),
    language: 'javascript',
    text: exportNodeStream,
  },
  { key: 'reactiveStreams', label: 'Reactive Streams', language: 'java', text: exportReactiveStreams },
  { key: 'netty', label: 'Netty', evidence: validated('Netty 4.1.48'), language: 'java', text: exportNetty },
  { key: 'envoyOverload', label: 'Envoy overload', evidence: envoySchema, language: 'yaml', text: exportEnvoyOverload },
  { key: 'envoyAdaptive', label: 'Envoy adaptive', evidence: envoySchema, language: 'yaml', text: exportEnvoyAdaptive },
  {
    key: 'trafficControl',
    label: 'Linux tc',
    evidence: validated('tc 6.1', 'CoDel was not tested.'),
    language: 'shell',
    text: exportTrafficControl,
  },
]

/** Exports the current parameters as configuration. */
export const exporters: readonly Exporter<typeof params>[] = pressureExporters.map(({ text, ...rest }) => ({
  ...rest,
  text: (values: PressureParams) => text(exportSettingsOf(values)),
  limitations: (values) => pressureLimitations(rest.key, values),
}))
