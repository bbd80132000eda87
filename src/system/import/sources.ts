import type { SourceKind } from './detect.ts'
import type { GraphReader } from './reader.ts'

/** A kind of file that describes several services. */
interface Source {
  /** Each file is read alone, because files of this kind do not refer to each other. */
  readonly isSeparate?: true
  readonly load: () => Promise<GraphReader>
}

/** The kinds of source in ascending order of precedence: if two give the same setting, the later one wins. */
export const sources: Readonly<Record<SourceKind, Source>> = {
  diagram: {
    isSeparate: true,
    load: async () => {
      const { readDiagram } = await import('./diagrams/index.ts')
      return ([file]) => readDiagram(file!.text)
    },
  },

  compose: { load: async () => (await import('./compose/index.ts')).readCompose },

  manifests: { load: async () => (await import('./manifests.ts')).readManifests },

  traces: { load: async () => (await import('./traces/index.ts')).readTraces },
}
