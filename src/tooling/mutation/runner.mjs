// Stryker's own runner starts Vitest's worker for every mutant, which takes far longer than a table of small cases.
// This one keeps the tests loaded, and calls them itself, quickest first. It supports no hooks, mocks or documents.
import nodeModule from 'node:module'
import { pathToFileURL } from 'node:url'
import fc from 'fast-check'
import { registerSourceHook } from '../source-hook.mjs'
import { resolve } from './fresh-modules.mjs'
import vitestConfig from './vitest.config.mjs'

/** @typedef {{ id: string, name: string, run: () => unknown }} Test */

/** Vitest does not export the function that lists a file's tests, so it comes from the package that Vitest uses. */
const VITEST_RUNNER = pathToFileURL(
  nodeModule.createRequire(import.meta.resolve('vitest')).resolve('@vitest/runner'),
).href

/**
 * The mutated sources read this object, and count in it.
 *
 * @type {{ activeMutant?: string | undefined, currentTestId?: string | undefined, hitCount?: number, hitLimit?: number | undefined, mutantCoverage?: object }}
 */
const stryker = {}
/** @type {Map<string, number>} */
const millisById = new Map()
let copies = 0
/** @type {Test[] | undefined} The tests, as loaded without a mutant. */
let loaded

/**
 * Evaluates the tests and the sources again. Throws if one of them does.
 *
 * @returns {Promise<Test[]>}
 */
async function loadTests() {
  const { collectTests, getFn } = await import(VITEST_RUNNER)
  copies += 1
  const importFile = (/** @type {string} */ file) => import(`${pathToFileURL(file)}?copy=${copies}`)
  const { include, setupFiles } = vitestConfig.test
  // A timeout of 0 leaves endless tests to Stryker.
  const config = { root: process.cwd(), setupFiles, sequence: {}, testTimeout: 0, hookTimeout: 0 }
  /** @type {(task: import('vitest').RunnerTask) => Test[]} */
  const listTests = (task) => {
    if (task.result?.errors) throw new Error(task.result.errors[0]?.message)
    if (task.mode !== 'run') return []
    if (task.type === 'suite') return task.tasks.flatMap(listTests)
    return [{ id: task.id, name: task.fullName, run: getFn(task) }]
  }
  const files = await collectTests(include, { config, importFile })
  // Nobody reads the counterexample, so shrinking it would waste time.
  fc.configureGlobal({ ...fc.readConfigureGlobal(), endOnFailure: true })
  return files.flatMap(listTests)
}

/** Returns the message of the error that `run` throws, if any. */
async function findFailure(/** @type {() => unknown} */ run) {
  try {
    await run()
    return undefined
  } catch (error) {
    return String(error)
  }
}

/** @param {readonly Test[]} tests */
async function findFailedTest(tests) {
  const millisOf = (/** @type {Test} */ { id }) => millisById.get(id) ?? 0
  for (const test of tests.toSorted((a, b) => millisOf(a) - millisOf(b))) {
    const start = performance.now()
    if ((await findFailure(test.run)) !== undefined) return test
    millisById.set(test.id, performance.now() - start)
  }
  return undefined
}

const runner = {
  capabilities: () => ({ reloadEnvironment: true }),

  init() {
    Reflect.set(globalThis, '__stryker__', stryker)
    registerSourceHook()
    const registerHooks = Reflect.get(nodeModule, 'registerHooks')
    if (registerHooks) registerHooks({ resolve })
    else nodeModule.register('./fresh-modules.mjs', import.meta.url)
  },

  async dryRun() {
    loaded = await loadTests()
    const tests = []
    for (const { id, name, run } of loaded) {
      stryker.currentTestId = id
      const start = performance.now()
      const failureMessage = await findFailure(run)
      const timeSpentMs = performance.now() - start
      millisById.set(id, timeSpentMs)
      // Stryker's statuses of a test are 0 for passed and 1 for failed.
      tests.push({ id, name, timeSpentMs, failureMessage, status: failureMessage === undefined ? 0 : 1 })
    }
    stryker.currentTestId = undefined
    return { status: 'complete', tests, mutantCoverage: stryker.mutantCoverage }
  },

  /** @param {{ activeMutant: { id: string }, mutantActivation: string, hitLimit?: number, testFilter?: string[] }} options */
  async mutantRun({ activeMutant, mutantActivation, hitLimit, testFilter }) {
    loaded ??= await loadTests()
    let tests = loaded
    const actsOnLoad = mutantActivation === 'static'
    Object.assign(stryker, { activeMutant: activeMutant.id, hitCount: 0, hitLimit })
    const loadFailure = actsOnLoad ? await findFailure(async () => (tests = await loadTests())) : undefined
    const failed = loadFailure
      ? undefined
      : await findFailedTest(tests.filter(({ id }) => testFilter?.includes(id) ?? true))
    stryker.activeMutant = undefined
    if (!loadFailure && !failed) return { status: 'survived' }
    // A mutant may have left wrong values in a cache, which must not count against the next one.
    if (failed && !actsOnLoad && (await findFailure(failed.run)) !== undefined) loaded = undefined
    return { status: 'killed', killedBy: failed ? [failed.id] : [], failureMessage: loadFailure ?? failed?.name }
  },
}

export const strykerPlugins = [{ kind: 'TestRunner', name: 'loaded', factory: () => runner }]
