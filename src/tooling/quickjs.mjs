import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { addMetering } from './metering.mjs'

const SPECIFIER = '@jitl/quickjs-wasmfile-release-sync/wasm'
const SUFFIX = '.metered.js'

/** Patterns that find the minified names of the two imports that the sandbox implements, in Emscripten's loader. */
const IMPORTS = {
  shouldInterrupt: /(\w+):function\(\w+\)\{return \w+\.callbacks\.shouldInterrupt/,
  resizeHeap: /(\w+):\w+=>\{var \w+=\w+\.length;\w+>>>=0/,
}

/**
 * The source of a module with the metered QuickJS binary and the minified names of its imports and exports. As a
 * script, it loads the same way in the page, in Node.js and in the single-file command.
 *
 * @param {string} path of the `.wasm` file
 */
export function quickJsModule(path) {
  const loader = readFileSync(join(dirname(path), 'emscripten-module.browser.mjs'), 'utf8').replaceAll('\n', '')
  /** @param {RegExp} pattern */
  const find = (pattern) => {
    const name = pattern.exec(loader)?.[1]
    if (name === undefined) throw new Error(`The QuickJS loader has changed: nothing matches ${pattern}.`)
    return name
  }
  const functions = [...loader.matchAll(/\._(QTS_\w+|malloc|free)=\w+\.([\w$]+)/g)].map(([, name, short]) => [
    name,
    short,
  ])
  const build = {
    base64: Buffer.from(addMetering(readFileSync(path))).toString('base64'),
    imports: Object.fromEntries(Object.entries(IMPORTS).map(([name, pattern]) => [name, find(pattern)])),
    exports: { ...Object.fromEntries(functions), initialize: find(/=!0;\w+\.(\w+)\(\);\w+\?\.\(/) },
  }
  return `export default ${JSON.stringify(build)}`
}

/**
 * Turns the import of the QuickJS binary into `quickJsModule`.
 *
 * @returns {import('vite').Plugin}
 */
export const quickJs = () => ({
  name: 'setpoint:quickjs',
  enforce: 'pre',
  // The path names the package, so that its licence is listed.
  resolveId: (id) => (id === SPECIFIER ? `${createRequire(import.meta.url).resolve(id)}${SUFFIX}` : undefined),
  load: (id) =>
    id.endsWith(SUFFIX) ? { code: quickJsModule(id.slice(0, -SUFFIX.length)), map: { mappings: '' } } : undefined,
})
