import { existsSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { listTestFiles } from './tiers.mjs'

const RELATIVE_IMPORT = /(?:from |import\()'(\.[^']+)'/g
const CATALOGS = ['src/labs/catalog.ts', 'src/labs/task-catalog.ts', 'src/api/answers/course.ts']

/**
 * Lists what a test file imports, directly or through other modules in `tests/`.
 *
 * @param {string} file
 */
function listImports(file) {
  const found = new Set([file])
  for (const each of found) {
    if (!each.startsWith('tests/') || !existsSync(each)) continue
    for (const [, path = ''] of readFileSync(each, 'utf8').matchAll(RELATIVE_IMPORT))
      found.add(posix.join(posix.dirname(each), path))
  }
  return [...found]
}

/**
 * Lists the test files that can have a case for a lab, besides those of any one lab: they load a catalog or the lab itself,
 * or they name the lab, as in a command or a route.
 *
 * @param {string} lab its ID
 * @returns {readonly string[]}
 */
export function listSharedTestFiles(lab) {
  const loadsLab = (/** @type {string} */ path) => CATALOGS.includes(path) || path.startsWith(`src/labs/${lab}/`)
  const hasCase = (/** @type {string} */ file) =>
    listImports(file).some(loadsLab) || readFileSync(file, 'utf8').includes(lab)
  return listTestFiles().filter(
    (file) => !file.includes(lab) && !/^tests\/(labs\/[^/]+|system)\//.test(file) && hasCase(file),
  )
}
