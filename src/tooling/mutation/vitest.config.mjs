import { readFileSync } from 'node:fs'
import { loadsLab } from '../affected-tests.mjs'
import { markdown } from '../markdown.mjs'
import { quickJs } from '../quickjs.mjs'

/** @type {readonly string[]} */
const include = JSON.parse(process.env['MUTATION_TESTS'] ?? '[]')

/** @param {string} test */
const usesPage = (test) => test.startsWith('tests/app/') || readFileSync(test, 'utf8').includes('@vitest-environment')

// Stryker cannot start with `vite.config.ts`. Every mutant loads its tests again, so this loads as little as it can.
export default {
  plugins: [markdown(), quickJs()],
  test: {
    include,
    isolate: include.some(usesPage),
    setupFiles: ['tests/setup.ts', ...(include.some(loadsLab) ? ['tests/load-on-demand.ts'] : [])],
    testTimeout: 180_000,
  },
}
