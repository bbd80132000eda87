import { isEnvFile } from '../../../contract/system/spec-import.ts'
import { baseNameOf, depthOf, folderOf, resolvePath } from '../file-names.ts'
import type { ReadOptions, SourceFile } from '../reader.ts'

/** The names that `docker compose` looks for, in its order of preference. */
const DEFAULT_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml']

const stemOf = ({ name }: SourceFile): string => name.replace(/\.ya?ml$/, '')

/** Whether a file is named after another, as `compose.prod.yaml` is after `compose.yaml`. */
const isVariantOf = (file: SourceFile, base: SourceFile): boolean =>
  base.name !== '' && stemOf(file).startsWith(`${stemOf(base)}.`)

/** Includes overrides, which may have nothing else that marks a Compose file. */
export const hasServices = ({ name, text }: SourceFile): boolean =>
  !isEnvFile(name) && /^\uFEFF?(?:services|include|volumes|networks):|"services":/m.test(text)

/** The files of a Compose project, which refer to each other by path. */
export class ProjectFiles {
  /** The files that another one has referred to. */
  readonly referenced = new Set<SourceFile>()
  readonly all: SourceFile[]
  readonly #readFile: ReadOptions['readFile']

  constructor(files: readonly SourceFile[], readFile: ReadOptions['readFile']) {
    this.all = files.toSorted((a, b) => (a.position ?? 0) - (b.position ?? 0))
    this.#readFile = readFile
  }

  /**
   * Finds a file by its path. Files picked in a browser have no folder, so they also match by base name. That fallback
   * excludes `from`, the file that contains the reference.
   */
  find(path: string, from?: SourceFile): SourceFile | undefined {
    const file =
      this.all.find(({ name }) => resolvePath('', name) === path) ??
      (this.#readFile ? this.#load(path) : this.all.find((own) => own !== from && own.name === baseNameOf(path)))
    if (file && file !== from) this.referenced.add(file)
    return file
  }

  /** Finds a mounted file, or the supplied files of a mounted folder. */
  findMounted(path: string): readonly SourceFile[] {
    const file = this.find(path)
    return [...(file ? [file] : []), ...this.findInside(path, /./)]
  }

  /** Finds the supplied files in a folder and its subfolders whose names match a pattern. */
  findInside(folder: string, pattern: RegExp): readonly SourceFile[] {
    const names = this.all.map(({ name }) => resolvePath('', name))
    return names
      .filter((name) => name.startsWith(`${folder}/`) && pattern.test(name))
      .flatMap((name) => this.find(name) ?? [])
  }

  /**
   * Lists the Compose files in the order of merging. A folder gives the files that `docker compose` would read in it.
   * Wildcards and file pickers sort a variant before its base, so the base is moved ahead.
   */
  listRoots(): readonly SourceFile[] {
    const files = this.all.filter(hasServices)
    const found = files.filter(({ isInFolder }) => isInFolder).sort((a, b) => depthOf(a.name) - depthOf(b.name))
    const top = found.filter(({ name }) => folderOf(name) === folderOf(found[0]!.name))
    const [main] = DEFAULT_NAMES.flatMap((wanted) => top.filter(({ name }) => baseNameOf(name) === wanted))
    const defaults = main ? top.filter((file) => file === main || stemOf(file) === `${stemOf(main)}.override`) : top
    const roots = files.filter((file) => !file.isInFolder || defaults.includes(file))
    return [...new Set(roots.flatMap((file) => [...roots.filter((base) => isVariantOf(file, base)), file]))]
  }

  /**
   * Whether a file was supplied only to satisfy another file's reference, and so must not be merged as an override. If
   * `readFile` can load references by itself, an explicitly supplied file is never an attachment.
   */
  isAttachment(file: SourceFile): boolean {
    if (!this.referenced.has(file) || (this.#readFile && !file.isInFolder)) return false
    return !this.all.some((other) => hasServices(other) && isVariantOf(other, file))
  }

  #load(name: string): SourceFile | undefined {
    const text = this.#readFile?.(name)
    if (text === undefined) return undefined
    this.all.push({ name, text })
    return this.all.at(-1)
  }
}
