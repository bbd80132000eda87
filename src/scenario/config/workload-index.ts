// Finds the manifests of one workload among many, so that each can be read without the others.
import { hasMatch, type Project } from '../../formats/syntax/project.ts'
import { traceFile, withText } from '../../formats/syntax/traced-files.ts'
import { TracedText } from '../../formats/syntax/traced-text.ts'

const NAME = /[\w.-]+/g
/** A workload's name, or that of one of its containers: `shop/proxy`. */
const ENTRY = /^([\w.-]+)(?:\/[\w.-]+)?$/

function indexDocuments(text: TracedText): ReadonlyMap<string, readonly TracedText[]> {
  const byName = new Map<string, TracedText[]>()
  for (const document of text.split(/^(?=---(?:\s|$))/m))
    for (const name of new Set(document.text.match(NAME)))
      if (!byName.get(name)?.push(document)) byName.set(name, [document])
  return byName
}

/**
 * Returns a function that drops the YAML documents that do not mention a workload, unless others can change it without
 * naming it. What remains keeps its positions in the files.
 */
export function indexWorkloads(files: Project): (entry: string) => Project {
  if (!hasMatch(files, /^kind:/m) || hasMatch(files, /workloadRef|\btargetRef|Kustomization|^patches/m))
    return () => files
  const indexed = files.map((file) => ({ file, documents: indexDocuments(traceFile(file)) }))
  return (entry) => {
    const [, workload] = ENTRY.exec(entry) ?? []
    if (workload === undefined) return files
    return indexed
      .map(({ documents, file }) => withText(file, TracedText.join(documents.get(workload) ?? [])))
      .filter(({ text }) => text !== '')
  }
}
