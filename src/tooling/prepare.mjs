import { cpSync, rmSync } from 'node:fs'
import { ensureInstalled } from './install.mjs'
import { runTool } from './tool.mjs'

// npm's `prepare` hook: builds the contents of the npm package into `build/`.
//
// `prepack` would be the natural hook, but npm skips it for git dependencies. `prepare` also runs after `npm ci` and
// `npm install` in a checkout, where no package is needed. npm sets `npm_package_resolved` only when it treats this
// folder as a package: for `npm pack`, for `npm publish` and for an install as a dependency.

const OUT_DIR = 'build'

/**
 * Builds the site without source maps, or copies the build that `BUILT_SITE` names.
 *
 * @param {string} folder
 */
async function writeSite(folder) {
  const built = process.env['BUILT_SITE']
  if (built) return cpSync(built, folder, { recursive: true, filter: (path) => !path.endsWith('.map') })
  const { code } = await runTool('vite', ['build', '--logLevel', 'warn', '--sourcemap', 'false', '--outDir', folder])
  if (code !== 0) throw new Error('The site build failed. See the error above.')
}

if (process.env['npm_package_resolved']) {
  await ensureInstalled()
  rmSync(OUT_DIR, { recursive: true, force: true })
  await writeSite(`${OUT_DIR}/site`)
  // Imported here because it needs the packages that were just installed.
  const { bundleApi, bundleServeCommand } = await import('./bundle-cli.mjs')
  await bundleServeCommand(OUT_DIR)
  await bundleApi(OUT_DIR, `${OUT_DIR}/site`)
}
