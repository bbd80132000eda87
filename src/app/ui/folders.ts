import type { Selection } from './folder-files.ts'

/**
 * Lists dropped files, with each folder replaced by the selected files in it. A folder that gives none
 * stays, and is later reported as unreadable. Call it during the drop event.
 */
export async function listDroppedFiles(
  { files, items }: DataTransfer,
  selection?: Selection,
): Promise<readonly File[]> {
  const entries = [...items].filter(({ kind }) => kind === 'file').map((item) => item.webkitGetAsEntry())
  const lists = [...files].map(async (file, index) => {
    const entry = entries[index]
    const found = entry?.isDirectory
      ? await import('./folder-files.ts')
          .then(({ listFolder }) => listFolder(entry as FileSystemDirectoryEntry, selection))
          .catch(() => [])
      : []
    return found.length > 0 ? found : [file]
  })
  return (await Promise.all(lists)).flat()
}
