import { execFileSync } from 'node:child_process'
import { copyFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'vite'
import { licences } from './licences.mjs'
import { markdown } from './markdown.mjs'
import { quickJs, quickJsFromSite } from './quickjs.mjs'
import { runTool } from './tool.mjs'

const commandEntries = { worker: 'src/api/worker.ts', sim: 'src/cli/sim.ts' }

const LOADER = 'cached-require.cjs'
/** The runs from which the code cache is made. Each adds the functions that it calls. */
const WARM_UPS = ['--lab circuit-breaker --until 1m', '--lab system --until 1m']

/**
 * The source of a module that starts a CommonJS chunk with its code cache.
 *
 * @param {string} folder of the chunks, relative to the module
 * @param {string} chunk
 */
const startCached = (folder, chunk) =>
  `import { createRequire } from 'node:module'\ncreateRequire(import.meta.url)('${folder}/${LOADER}').load('./${chunk}.cjs')`

/**
 * Writes `setpoint-sim.js` with the command's chunks, the licence texts of their libraries, and the JSON Schema of
 * scenario files. The chunks are CommonJS, because Node.js 20 has no code cache for ES modules.
 *
 * @param {string} outDir
 */
export async function bundleSimCommand(outDir) {
  const folder = join(outDir, 'api')
  await bundleChunks(commandEntries, folder, quickJs(), 'cjs')
  renameSync(join(folder, 'licences.txt'), join(outDir, 'licences.txt'))
  copyFileSync(join('src/tooling', LOADER), join(folder, LOADER))
  writeFileSync(join(folder, 'worker.js'), `${startCached('.', 'worker')}\n`)
  const warmUp = `const loader = require('./${LOADER}'); process.on('exit', loader.writeCaches); loader.load('./sim.cjs')`
  for (const options of WARM_UPS)
    execFileSync(process.execPath, ['--eval', warmUp, 'setpoint-sim', ...options.split(' ')], { cwd: folder })
  writeSimLauncher(outDir, startCached('./api', 'sim'))
}

/**
 * Writes `setpoint-sim.js`, which launches the bundled command, and the JSON Schema of scenario files.
 *
 * @param {string} outDir the folder that contains `api/`
 * @param {string} start the statements that start the command
 */
export function writeSimLauncher(outDir, start = "import './api/sim.js'") {
  const script = 'setpoint-sim.js'
  writeFileSync(join(outDir, script), `#!/usr/bin/env node\n${start}\n`)
  const schema = execFileSync(process.execPath, [script, '--schema'], { cwd: outDir, maxBuffer: Infinity })
  writeFileSync(join(outDir, 'scenario.schema.json'), schema)
}

/**
 * Writes `setpoint.js`. Its file server stays an npm dependency, where `npm audit` can see it.
 *
 * @param {string} outDir
 */
export async function bundleServeCommand(outDir) {
  const output = { entryFileNames: 'setpoint.js', banner: '#!/usr/bin/env node', codeSplitting: false }
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    build: { ssr: 'src/cli/serve.ts', target: 'node20', outDir, emptyOutDir: false, rolldownOptions: { output } },
  })
}

/**
 * Writes the API: `index.js` with its type declarations, its worker, the `setpoint-sim` command, and a chunk for each lab.
 *
 * @param {string} outDir
 * @param {string} siteDir the built site in the same package, whose QuickJS binary the API shares
 */
export async function bundleApi(outDir, siteDir) {
  await bundleChunks({ index: 'src/api/index.ts', ...commandEntries }, outDir, quickJsFromSite(siteDir, outDir))
  const typeFiles = readdirSync('src/api').filter((name) => name.endsWith('types.ts'))
  const sources = ['index.ts', 'error.ts', ...typeFiles].map((name) => `src/api/${name}`)
  const flags = ['--ignoreConfig', '--noResolve', '--noCheck', '--declaration', '--emitDeclarationOnly']
  const { code } = await runTool('typescript tsc', [...flags, '--outDir', outDir, ...sources])
  if (code !== 0) throw new Error('The type declarations could not be generated. See the error above.')
}

/**
 * Bundles entry points with all their libraries. Each lab is a chunk, so that a thread parses only the one that it runs.
 *
 * @param {Record<string, string>} input
 * @param {string} outDir
 * @param {import('vite').Plugin} sandbox provides the QuickJS binary
 * @param {'es' | 'cjs'} format
 */
async function bundleChunks(input, outDir, sandbox, format = 'es') {
  const extension = format === 'es' ? 'js' : 'cjs'
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    plugins: [markdown(), sandbox, licences()],
    ssr: { noExternal: true },
    define: { BUNDLED_WORKER: JSON.stringify('worker.js') },
    build: {
      ssr: true,
      ssrEmitAssets: true,
      target: 'node20',
      outDir,
      emptyOutDir: true,
      // All chunks share the worker's folder, because they locate it relative to themselves.
      rolldownOptions: {
        input,
        output: {
          format,
          entryFileNames: `[name].${extension}`,
          chunkFileNames: `[name]-[hash].${extension}`,
          // A script with a code cache cannot use `import()`.
          dynamicImportInCjs: false,
          // Editors read the API's documentation from its type declarations.
          comments: { jsdoc: false },
          // Names stay, so that a stack trace can be read.
          minify: { compress: false, mangle: false, codegen: { removeWhitespace: true } },
        },
      },
    },
  })
}
