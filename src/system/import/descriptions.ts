import { formatCount } from '../../base/units.ts'
import type { SourceKind } from './detect.ts'
import type { ImportedGraph } from './graph.ts'
import { matchServices } from './match.ts'
import type { SourceFile } from './reader.ts'
import { listNames } from './topology.ts'

// A repository often describes one system several times, under different names. Merging those would duplicate services.

/** What some files of one kind say about a system. */
export interface Description {
  readonly kind: SourceKind
  readonly files: readonly SourceFile[]
  readonly graph: ImportedGraph
}

const isFromFolder = ({ files }: Description): boolean => files.every(({ isInFolder }) => isInFolder)

const sizeOf = ({ graph }: Description): number => graph.services.length

const hasCalls = ({ graph }: Description): boolean => graph.calls.some(({ isOffered }) => !isOffered)

const titleOf = (own: Description): string =>
  `${own.kind === 'compose' ? 'the Compose file' : 'the manifests'} (${formatCount(sizeOf(own), 'services')})`

/** Lists the services of `own` that a merge would add to those of `other`. */
function listUnmatched(own: Description, other: Description): readonly string[] {
  const { services } = other.graph
  const matches = [...matchServices(own.graph.services, services, [])]
  return matches.flatMap(([name, match]) => (services.some((service) => service.name === match) ? [] : name))
}

/** Leaves out a folder's further descriptions of its system. Files that the user chose one by one are always merged. */
export function chooseDescriptions(all: readonly Description[]): {
  readonly kept: readonly Description[]
  readonly notices: readonly string[]
} {
  const [compose, manifests] = ['compose', 'manifests'].map((wanted) => all.find(({ kind }) => kind === wanted))
  const omitted = new Set<Description>()
  const notices: string[] = []
  if (compose && manifests && [compose, manifests].every(isFromFolder)) {
    // Manifests have the production settings, so they win unless they show far less of the system.
    const isPartial = 2 * sizeOf(manifests) < sizeOf(compose) || (!hasCalls(manifests) && hasCalls(compose))
    const [used, other] = isPartial ? [compose, manifests] : [manifests, compose]
    omitted.add(other)
    notices.push(
      `The folder describes the system twice. The import uses ${titleOf(used)} and leaves out ${titleOf(other)}. ` +
        'To choose otherwise, or to merge both, import the files instead of their folder.',
    )
  } else if (compose && manifests) {
    const first = listUnmatched(compose, manifests)
    const second = listUnmatched(manifests, compose)
    if (first[0] && second[0])
      notices.push(
        `The files may describe the same services twice: only the Compose file has ${listNames(first)}, and only the ` +
          `manifests have ${listNames(second)}. If so, import one of the two, or give the services the same names.`,
      )
  }
  const deployed = [manifests, compose].find((own) => own && !omitted.has(own) && isFromFolder(own) && hasCalls(own))
  for (const diagram of all.filter((own) => own.kind === 'diagram' && isFromFolder(own))) {
    if (!deployed || 2 * listUnmatched(diagram, deployed).length <= sizeOf(diagram)) continue
    omitted.add(diagram)
    notices.push(
      `${diagram.files[0]!.name} was left out, because most of its names are not in ${titleOf(deployed)}. ` +
        'To merge it, add it separately.',
    )
  }
  return { kept: all.filter((own) => !omitted.has(own)), notices }
}
