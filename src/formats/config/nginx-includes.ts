import { baseNameOf, type ProjectFile } from '../syntax/project.ts'

/** Files of NGINX's own distribution, which set only headers and types. */
const STOCK_FILE = /^(?:mime\.types|\w+_params|fastcgi\.conf)$/
const INCLUDE = /(?<=^|[;{}])([ \t]*)include\s+["']?([^\s;"']{1,300})["']?\s*;/gm
const MAX_FILES = 200
/** Bounds a text in which many blocks include a large file. */
const MAX_LENGTH = 2_000_000

/** Joins the files into one text, with each `include` replaced by the files whose names match it. */
export function inlineIncludes(all: readonly ProjectFile[]): string {
  const files = all.slice(0, MAX_FILES)
  const nameOf = (file: ProjectFile): string => baseNameOf(file).replace(/\.template$/, '')
  const patternsIn = ({ text }: ProjectFile) =>
    [...text.matchAll(INCLUDE)].map(([, , path]) => path!.split('/').at(-1)!)
  const named = new Set(files.flatMap(patternsIn))
  const isMain = ({ text }: ProjectFile): boolean => /^\s*(?:http|events)\s*\{/m.test(text)
  const select = (pattern: string): readonly ProjectFile[] =>
    files.filter((file) =>
      pattern.startsWith('*')
        ? nameOf(file).endsWith(pattern.slice(1)) && !named.has(nameOf(file)) && !isMain(file)
        : nameOf(file) === pattern,
    )
  const folderOf = (path: string): string | undefined => path.split(/[\\/]/).at(-2)
  const folders = new Set(
    files.flatMap(({ text }) => [...text.matchAll(INCLUDE)].flatMap(([, , path = '']) => folderOf(path) ?? [])),
  )
  const isElsewhere = ({ name }: ProjectFile, path: string): boolean =>
    folders.has(folderOf(name) ?? '') && folderOf(name) !== folderOf(path)
  const inlined = new Set<ProjectFile>()
  let length = 0
  function expand(file: ProjectFile, parents: readonly ProjectFile[]): string {
    inlined.add(file)
    length += file.text.length + 1000
    return file.text.replace(INCLUDE, (directive, indent: string, path: string) => {
      const pattern = path.split('/').at(-1)!
      const isWildcard = pattern.startsWith('*')
      if (STOCK_FILE.test(pattern) || (isWildcard && /modules/.test(path))) return ''
      // A wildcard takes only the files that nothing has included yet, and whose folder no other path names.
      const found = select(pattern).filter(
        (other) => !(isWildcard ? inlined.has(other) || isElsewhere(other, path) : parents.includes(other)),
      )
      if (found.length === 0 || length > MAX_LENGTH) return isWildcard ? '' : directive
      return `${indent}${found.map((other) => expand(other, [...parents, other])).join('\n')}\n`
    })
  }
  const rank = (file: ProjectFile): number => (isMain(file) ? 0 : named.has(nameOf(file)) ? 2 : 1)
  return files
    .toSorted((a, b) => rank(a) - rank(b))
    .map((file) => (inlined.has(file) ? '' : expand(file, [file])))
    .join('\n')
}
