import type { Params } from '../../contract/param.ts'
import type { Exporter } from '../../contract/tools.ts'

/** An exporter that several labs use. It takes a mechanism's settings instead of one lab's parameters. */
export interface SharedExporter<Settings> extends Pick<Exporter<Params>, 'key' | 'label' | 'language' | 'evidence'> {
  readonly text: (settings: Settings, name?: string) => string
  readonly limitations?: (settings: Settings) => readonly string[]
}
