import { formatList } from '../../base/word-list.ts'
import { type Fields, isFields } from './fields.ts'
import { findNonResources } from './kustomization.ts'
import { inReadingOrder, mapTexts, type Project } from './project.ts'
import { fieldOf, scalarText } from './source.ts'
import { TextCache } from './text-cache.ts'
import { rewriteFiles } from './traced-files.ts'
import { MAX_INPUT_LENGTH, readYaml } from './yaml.ts'

// A Kustomize patch looks like the object that it changes. Read as one, it would replace the base's values with
// defaults.

/** The API server requires one of these in a workload, an autoscaler or a Canary. */
const TARGET_KEYS = ['selector', 'scaleTargetRef', 'targetRef']

const isComplete = (object: Fields): boolean => TARGET_KEYS.some((key) => fieldOf(object, 'spec', key) !== undefined)
const metadataOf = (object: Fields, key: string): string | undefined => scalarText(fieldOf(object, 'metadata', key))
const titleOf = (object: Fields): string => `${scalarText(object['kind'])} ${metadataOf(object, 'name')}`
/** Istio and the Gateway API both define a Gateway, so a group that is a domain name is part of an identity. */
export const apiGroupOf = (object: Fields): string | undefined =>
  /^\w+\.[^/]+/.exec(scalarText(object['apiVersion']) ?? '')?.[0]

/** Finds the objects that lack the target which another of their kind and name has. Either may omit the namespace. */
export function findPatches(objects: readonly Fields[]): readonly Fields[] {
  const named = objects.filter((object) => metadataOf(object, 'name') !== undefined)
  return [...Map.groupBy(named, (object) => `${apiGroupOf(object)} ${titleOf(object)}`).values()].flatMap((group) => {
    const namespaces = new Set(group.filter(isComplete).map((base) => metadataOf(base, 'namespace')))
    const hasBase = (own: string | undefined): boolean =>
      own === undefined ? namespaces.size > 0 : namespaces.has(own) || namespaces.has(undefined)
    return group.filter((object) => !isComplete(object) && hasBase(metadataOf(object, 'namespace')))
  })
}

export function describePatches(patches: readonly Fields[]): readonly string[] {
  const titles = formatList([...new Set(patches.map(titleOf))], 8)
  return patches.length > 0
    ? [`Patches were not applied to ${titles}. Import the output of \`kubectl kustomize\`.`]
    : []
}

const PATCHED_KIND =
  /^kind: *["']?(?:Deployment|StatefulSet|DaemonSet|Rollout|Canary|HorizontalPodAutoscaler|ScaledObject)\b/m

/** Blanks the files that a project's kustomizations do not list as resources. */
export async function withoutNonResources(
  project: Project,
): Promise<{ readonly files: Project; readonly patches: readonly string[]; readonly unlisted: readonly string[] }> {
  const { patches, unlisted } = await findNonResources(inReadingOrder(project))
  return {
    files: mapTexts(project, (text, file) => (patches.includes(file) || unlisted.includes(file) ? '' : text)),
    patches: patches.map(({ name }) => name),
    unlisted: unlisted.map(({ name }) => name),
  }
}

/** Finds the patches among YAML documents, and the texts that they were read from. */
async function findPatchParts(parts: readonly string[]) {
  const partOf = new Map<Fields, string>()
  for (const part of parts) {
    const read = await readYaml(part)
    const [object] = 'failed' in read ? [] : read.documents
    if (isFields(object)) partOf.set(object, part)
  }
  const patches = findPatches([...partOf.keys()])
  return { patches, blanked: new Set(patches.map((patch) => partOf.get(patch))) }
}

/** Every lab searches the same documents. */
const searchedTexts = new TextCache<ReturnType<typeof findPatchParts>>(MAX_INPUT_LENGTH)

/** Blanks the patches that come without their kustomization. Comments and line numbers stay. */
export async function withoutPatches(
  files: Project,
): Promise<{ readonly files: Project; readonly patches: readonly Fields[]; readonly notices: readonly string[] }> {
  const split = (text: string): readonly string[] => text.split(/^(?=---(?:\s|$))/m)
  const parts = inReadingOrder(files).flatMap(({ text }) => split(text))
  const candidates = parts.filter((part) => PATCHED_KIND.test(part))
  const withTarget = candidates.filter((part) => TARGET_KEYS.some((key) => part.includes(`${key}:`)))
  // This spares most texts a second parse.
  if (withTarget.length === 0 || withTarget.length === candidates.length) return { files, patches: [], notices: [] }
  const { blanked, patches } = await searchedTexts.get(JSON.stringify(candidates), () => findPatchParts(candidates))
  const blank = (part: string): string => (blanked.has(part) ? part.replace(/^(?!---|#).+/gm, '') : part)
  return {
    files: rewriteFiles(files, (text) => text.realignLines(split(text.text).map(blank).join(''))),
    patches,
    notices: describePatches(patches),
  }
}
