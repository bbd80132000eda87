import { isFolderSource, isSearchedFolder } from '../../contract/system/spec-import.ts'

/** A file from a folder is named by its path, which tells it apart from one that the user chose. */
const withPath = (file: File, path: string): File => new File([file], path.replace(/^\//, ''))

async function listFolder(folder: FileSystemDirectoryEntry): Promise<readonly File[]> {
  const reader = folder.createReader()
  const next = (): Promise<FileSystemEntry[]> => new Promise((resolve, reject) => reader.readEntries(resolve, reject))
  const files: File[] = []
  for (let batch = await next(); batch.length > 0; batch = await next())
    for (const entry of batch) {
      if (entry.isDirectory && isSearchedFolder(entry.name))
        files.push(...(await listFolder(entry as FileSystemDirectoryEntry)))
      if (!entry.isFile || !isFolderSource(entry.name)) continue
      const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject))
      files.push(withPath(file, entry.fullPath))
    }
  return files.sort((a, b) => (a.name < b.name ? -1 : 1))
}

/**
 * Lists dropped files, with each folder replaced by the files in it that an import may read. A folder that gives none
 * stays, and is later reported as unreadable. Call it during the drop event.
 */
export async function listDroppedFiles({ files, items }: DataTransfer): Promise<readonly File[]> {
  const entries = [...items].filter(({ kind }) => kind === 'file').map((item) => item.webkitGetAsEntry())
  const lists = [...files].map(async (file, index) => {
    const entry = entries[index]
    const found = entry?.isDirectory ? await listFolder(entry as FileSystemDirectoryEntry).catch(() => []) : []
    return found.length > 0 ? found : [file]
  })
  return (await Promise.all(lists)).flat()
}
