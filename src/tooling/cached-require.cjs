// Loads the chunks of the `setpoint-sim` command with V8's code cache, which spares most of their compilation. It is
// copied beside them. A chunk without a valid cache is compiled as usual.

const { mkdirSync, readFileSync, writeFileSync } = require('node:fs')
const { join } = require('node:path')
const { Script } = require('node:vm')
const { deflateSync, inflateSync } = require('node:zlib')

/** V8 checks only its own version and flags, but releases of Node.js with one version of V8 patch it differently. */
const CACHE_FOLDER = join(__dirname, `cache-${process.version}-${process.platform}-${process.arch}`)

/** @type {Map<string, { readonly script: Script, readonly loaded: { exports: object } }>} */
const chunks = new Map()

/**
 * Returns undefined if the cache is missing or damaged. V8 would crash on damaged code, which zlib's checksum detects.
 *
 * @param {string} name
 */
function readCache(name) {
  try {
    return inflateSync(readFileSync(join(CACHE_FOLDER, `${name}.bin`)))
  } catch {
    return undefined
  }
}

/**
 * @param {string} name a chunk, such as `./sim.cjs`, or any other module
 * @returns {unknown} its exports
 */
function load(name) {
  if (!name.startsWith('./')) return require(name)
  if (name === './cached-require.cjs') return module.exports
  const known = chunks.get(name)
  if (known) return known.loaded.exports
  const filename = join(__dirname, name)
  const source = `(function (exports, require, module, __filename, __dirname) {${readFileSync(filename, 'utf8')}\n})`
  const script = new Script(source, { filename, cachedData: readCache(name) })
  const loaded = { exports: {} }
  chunks.set(name, { script, loaded })
  script.runInThisContext()(loaded.exports, load, loaded, filename, __dirname)
  return loaded.exports
}

/**
 * Each chunk replaces its exports with this copy. The bundler writes them as getters, which slow every call between two
 * chunks and cost more than the cache saves. No module reassigns an export.
 *
 * @param {object} exports
 */
function withoutGetters(exports) {
  const values = { ...exports }
  // In a cycle of chunks, a re-exported value may not exist yet.
  if (Object.values(values).includes(undefined)) return exports
  // V8 treats the properties of a prototype as constants. Other objects of this size become hash tables.
  Object.create(values)
  return values
}

/** Saves the code of the loaded chunks, including every function that has run. Only the build calls it. */
function writeCaches() {
  mkdirSync(CACHE_FOLDER, { recursive: true })
  for (const [name, { script }] of chunks)
    writeFileSync(join(CACHE_FOLDER, `${name}.bin`), deflateSync(script.createCachedData(), { level: 9 }))
}

module.exports = { load, withoutGetters, writeCaches }
