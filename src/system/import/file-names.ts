import { MAX_LABEL_LENGTH } from '../format/limits.ts'

/** Splits a path at either kind of slash, and resolves `.` and `..`. */
function segmentsOf(path: string): readonly string[] {
  const segments: string[] = []
  for (const [index, segment] of path.split(/[\\/]/).entries()) {
    if (segment === '..' && segments.length > 0 && segments.at(-1) !== '..') segments.pop()
    else if (segment !== '.' && (segment !== '' || index === 0)) segments.push(segment)
  }
  return segments
}

export const baseNameOf = (path: string): string => segmentsOf(path).at(-1) ?? ''

export const folderOf = (path: string): string => segmentsOf(path).slice(0, -1).join('/')

export const depthOf = (path: string): number => segmentsOf(path).length

export const resolvePath = (folder: string, path: string): string =>
  segmentsOf(folder === '' || path.startsWith('/') ? path : `${folder}/${path}`).join('/')

const stemOf = (path: string): string => baseNameOf(path).replace(/\.[^.]*$/, '')

/** Names an import after its folder, its only file, or the words with which the names of its files start. */
export function nameAfterFiles(paths: readonly string[]): string | undefined {
  const names = paths.map((path) => (depthOf(path) > 1 ? segmentsOf(path)[0]! : stemOf(path))).filter(Boolean)
  const [first = [], ...others] = names.map((name) => name.split(/(?=[-_. ])/))
  const end = first.findIndex((word, index) => others.some((words) => words[index] !== word))
  return (end < 0 ? first : first.slice(0, end)).join('').trim().slice(0, MAX_LABEL_LENGTH) || undefined
}
