import { splitPath } from '../../formats/syntax/paths.ts'
import { MAX_LABEL_LENGTH } from '../format/limits.ts'

export const baseNameOf = (path: string): string => splitPath(path).at(-1) ?? ''

export const folderOf = (path: string): string => splitPath(path).slice(0, -1).join('/')

export const depthOf = (path: string): number => splitPath(path).length

export const resolvePath = (folder: string, path: string): string =>
  splitPath(folder === '' || path.startsWith('/') ? path : `${folder}/${path}`).join('/')

const stemOf = (path: string): string => baseNameOf(path).replace(/\.[^.]*$/, '')

/** Names an import after its folder, its only file, or the words with which the names of its files start. */
export function nameAfterFiles(paths: readonly string[]): string | undefined {
  const names = paths.map((path) => (depthOf(path) > 1 ? splitPath(path)[0]! : stemOf(path))).filter(Boolean)
  const [first = [], ...others] = names.map((name) => name.split(/(?=[-_. ])/))
  const end = first.findIndex((word, index) => others.some((words) => words[index] !== word))
  return (end < 0 ? first : first.slice(0, end)).join('').trim().slice(0, MAX_LABEL_LENGTH) || undefined
}
