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
