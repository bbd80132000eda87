import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'

const MAX_INITIAL_SCRIPT_BYTES = 130_000
/** Maximum size in bytes of a script without a source map, such as the bundler's runtime. */
const MAX_UNMAPPED_BYTES = 4000
const LAZY_LIBRARIES = ['mermaid', 'recharts', 'elkjs', '@xyflow', 'd3']

/**
 * Measures the gzipped bytes that must load before the first render, and lists violations of the size budget.
 *
 * @param {string} dist the folder of the built site
 */
export function measureInitialLoad(dist) {
  const page = readFileSync(join(dist, 'index.html'), 'utf8')
  const linked = [...page.matchAll(/<(?:script|link)\b[^>]*?\b(?:src|href)="\.?\/?([^"]+\.(?:js|css))"/g)]
  const files = [...new Set(linked.map(([, file = '']) => file))]
  const scripts = files.filter((file) => file.endsWith('.js'))
  const script = gzippedSize(dist, scripts)
  const eager = scripts.flatMap((file) => LAZY_LIBRARIES.filter((library) => contains(join(dist, file), library)))
  const violations = [
    ...(scripts.length === 0 ? ['The page loads no script.'] : []),
    ...(script >= MAX_INITIAL_SCRIPT_BYTES
      ? [`Initial JavaScript must stay under ${kilobytes(MAX_INITIAL_SCRIPT_BYTES)}.`]
      : []),
    ...eager.map((library) => `${library} must be lazy-loaded but is in the initial JavaScript.`),
  ]
  return {
    script,
    style: gzippedSize(
      dist,
      files.filter((file) => file.endsWith('.css')),
    ),
    violations,
  }
}

/**
 * Prints the sizes of the built site and returns the budget violations.
 *
 * @param {string} dist
 * @returns {readonly string[]}
 */
export function reportSize(dist) {
  const { script, style, violations } = measureInitialLoad(dist)
  const all = readdirSync(join(dist, 'assets')).filter((file) => file.endsWith('.js'))
  const total = gzippedSize(join(dist, 'assets'), all)
  console.log(
    `Initial JavaScript ${kilobytes(script)} of at most ${kilobytes(MAX_INITIAL_SCRIPT_BYTES)}, initial CSS ${kilobytes(style)},`,
  )
  console.log(`all JavaScript ${kilobytes(total)} in ${all.length} files, mostly lazy-loaded (gzipped sizes).`)
  for (const violation of violations) console.error(violation)
  return violations
}

/**
 * @param {string} folder
 * @param {readonly string[]} files
 */
function gzippedSize(folder, files) {
  return files.reduce((sum, file) => sum + gzipSync(readFileSync(join(folder, file)), { level: 9 }).length, 0)
}

/**
 * @param {string} script
 * @param {string} library
 */
function contains(script, library) {
  if (!existsSync(`${script}.map`)) {
    if (readFileSync(script).length <= MAX_UNMAPPED_BYTES) return false
    throw new Error(`${script} has no source map, so its contents cannot be checked.`)
  }
  /** @type {{ sources: string[] }} */
  const { sources } = JSON.parse(readFileSync(`${script}.map`, 'utf8'))
  return sources.some((source) => new RegExp(`node_modules/${library}(/|-)`).test(source))
}

/** @param {number} bytes */
function kilobytes(bytes) {
  return `${(bytes / 1000).toFixed(1)} kB`
}
