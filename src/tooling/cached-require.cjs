// Loads the chunks of the standalone `setpoint-sim` command with V8's code cache, which spares most of their compilation.
// It is copied beside them. V8 rejects the cache of another version of Node.js, and then compiles the source as usual.

const { existsSync, readFileSync, writeFileSync } = require('node:fs')
const { join } = require('node:path')
const { Script } = require('node:vm')

/** @type {Map<string, { readonly script: Script, readonly loaded: { exports: object } }>} */
const chunks = new Map()

/**
 * @param {string} name a chunk, such as `./sim.cjs`, or any other module
 * @returns {unknown} its exports
 */
function load(name) {
  if (!name.startsWith('./')) return require(name)
  const filename = join(__dirname, name)
  const known = chunks.get(filename)
  if (known) return known.loaded.exports
  const cache = `${filename}.cache`
  const source = `(function (exports, require, module, __filename, __dirname) {${readFileSync(filename, 'utf8')}\n})`
  const script = new Script(source, { filename, ...(existsSync(cache) && { cachedData: readFileSync(cache) }) })
  const loaded = { exports: {} }
  chunks.set(filename, { script, loaded })
  script.runInThisContext()(loaded.exports, load, loaded, filename, __dirname)
  loaded.exports = withoutGetters(loaded.exports)
  return loaded.exports
}

/**
 * Copies a chunk's exports. The bundler writes them as getters, which slow every call between two chunks and cost more
 * than the cache saves. No module reassigns an export.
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
  for (const [filename, { script }] of chunks) writeFileSync(`${filename}.cache`, script.createCachedData())
}

module.exports = { load, writeCaches }
