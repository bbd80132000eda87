// The paths by which a project's files refer to each other. The CLI knows each file's path, and the page only its name.

interface NamedFile {
  readonly name: string
}

/** Splits a path at either kind of slash, and resolves `.` and `..`. */
export function splitPath(path: string): readonly string[] {
  const segments: string[] = []
  for (const [index, segment] of path.split(/[\\/]/).entries()) {
    if (segment === '..' && segments.length > 0 && segments.at(-1) !== '..') segments.pop()
    else if (segment !== '.' && (segment !== '' || index === 0)) segments.push(segment)
  }
  return segments
}

export const folderOf = ({ name }: NamedFile): string => splitPath(name).slice(0, -1).join('/')

function countCommon(a: readonly string[], b: readonly string[]): number {
  const index = a.findIndex((part, at) => part !== b[at])
  return index < 0 ? a.length : index
}

function keepHighest<T>(items: readonly T[], score: (item: T) => number): readonly T[] {
  const scores = items.map(score)
  const highest = Math.max(...scores)
  return items.filter((_, index) => scores[index] === highest)
}

/** Returns the items whose folders share the longest start with a folder. */
export const findNearest = <T>(items: readonly T[], folder: string, folderOfItem: (item: T) => string): readonly T[] =>
  keepHighest(items, (item) => countCommon(splitPath(folderOfItem(item)), splitPath(folder)))

/** Finds the file at a path relative to another file. Files that came without their folders match by name. */
export function findRelative<File extends NamedFile>(
  files: readonly File[],
  from: NamedFile,
  path: string,
): File | undefined {
  const parts = splitPath(`${from.name}/../${path}`)
  const named = files.filter((file) => file.name !== from.name && file.name.endsWith(parts.at(-1) ?? '/'))
  return (
    named.find(({ name }) => splitPath(name).join('/') === parts.join('/')) ??
    named.find(({ name }) => name === parts.at(-1))
  )
}

/** Finds the file for a path whose root is unknown: of those that match most of its end, the nearest to `from`. */
export function findByEnding<File extends NamedFile>(
  files: readonly File[],
  from: NamedFile,
  path: string,
): File | undefined {
  const ending = splitPath(path).toReversed()
  const score = ({ name }: File): number => countCommon(splitPath(name).toReversed(), ending)
  const named = files.filter(
    (file) => file.name !== from.name && file.name.endsWith(ending[0] ?? '/') && score(file) > 0,
  )
  return findNearest(keepHighest(named, score), folderOf(from), folderOf)[0]
}
