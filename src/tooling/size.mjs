import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { readFirstFiles } from './first-files.mjs'

/** The budget of a first picture. At 1.6 Mbit/s and 150 ms, the bytes take 1.75 s, and the requests 1 s on six connections. */
const MAX_FILES = 40
const MAX_BYTES = 350_000

/**
 * Lists what the home page and each lab's lesson request before their first picture, with its gzipped size.
 * `e2e/loading.spec.ts` checks that a browser requests nothing else.
 *
 * @param {string} dist the folder of the built site
 */
export function measureFirstPictures(dist) {
  const html = readFileSync(join(dist, 'index.html'), 'utf8')
  const linked = [...html.matchAll(/<(?:script|link)\b[^>]*?\b(?:src|href)="\.\/([^"]+)"/g)].map(
    ([, file = '']) => file,
  )
  const shell = ['index.html', ...linked]
  const first = readFirstFiles(html)
  const sizes = new Map([...shell, ...first.files].map((file) => [file, gzippedSize(dist, file)]))
  return Object.entries(first.pages).map(([lab, indexes]) => {
    const files = [...shell, ...first.files.filter((_, index) => indexes.includes(index))]
    return { route: `#/${lab}`, files, bytes: files.reduce((sum, file) => sum + (sizes.get(file) ?? 0), 0) }
  })
}

/**
 * Prints the sizes of the built site and returns the budget violations.
 *
 * @param {string} dist
 * @returns {readonly string[]}
 */
export function reportSize(dist) {
  const pages = measureFirstPictures(dist)
  const budget = formatSize(MAX_FILES, MAX_BYTES)
  const most = formatSize(
    Math.max(...pages.map(({ files }) => files.length)),
    Math.max(...pages.map(({ bytes }) => bytes)),
  )
  console.log(`A first picture needs at most ${most} gzipped. The budget is ${budget}.`)
  const violations = pages
    .filter(({ files, bytes }) => files.length > MAX_FILES || bytes > MAX_BYTES)
    .map(
      ({ route, files, bytes }) =>
        `${route} needs ${formatSize(files.length, bytes)}, which is over the budget. ` +
        'Load on demand what its first picture does not use.',
    )
  for (const violation of violations) console.error(violation)
  return violations
}

/**
 * @param {string} dist
 * @param {string} file
 */
export const gzippedSize = (dist, file) => gzipSync(readFileSync(join(dist, file)), { level: 9 }).length

/**
 * @param {number} files
 * @param {number} bytes
 */
const formatSize = (files, bytes) => `${files} files and ${(bytes / 1000).toFixed(1)} kB`
