import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { build, isBuilt } from './build.mjs'
import { check } from './check.mjs'
import { ensureInstalled } from './install.mjs'
import { reportSize } from './size.mjs'
import { formatSummary, slowest, sumTallies, tallyPlaywright, tallyStep, tallyVitest } from './tally.mjs'
import { freePort, runTool } from './tool.mjs'

/** @typedef {import('./tally.mjs').Tally} Tally */

/** The JSON reports of each suite's last run stay here, with the duration of every test. */
const reports = resolve('node_modules/.setpoint/reports', process.argv[2]?.replaceAll(/\W/g, '') ?? 'core')

/**
 * Runs Vitest and saves its JSON report under the name `report`.
 *
 * @param {string} report
 * @param {readonly string[]} filters
 */
async function unitTests(report, filters) {
  const file = join(reports, `${report}.json`)
  const args = ['run', '--reporter=default', '--reporter=json', `--outputFile.json=${file}`, ...filters]
  const { code } = await runTool('vitest', args)
  return tallyVitest(readReport(report), code)
}

/**
 * @param {'core' | 'extended' | 'release'} project a project of `playwright.config.ts`
 * @param {readonly string[]} options
 */
async function browserTests(project, options = []) {
  const { ensureBrowser, BUNDLED_BROWSER } = await import('./browser.mjs')
  const { ensureEngines } = await import('./engines.mjs')
  const env = {
    E2E_BROWSER: (await ensureBrowser()) ?? BUNDLED_BROWSER,
    E2E_PORT: String(await freePort()),
    PLAYWRIGHT_JSON_OUTPUT_FILE: join(reports, 'playwright.json'),
  }
  const engines = project === 'core' ? undefined : await ensureEngines()
  const args = ['test', `--project=${project}`, '--reporter=list,json', ...options]
  const { code } = await runTool('@playwright/test playwright', args, { env })
  if (engines) console.log(engines)
  return tallyPlaywright(readReport('playwright'), code)
}

/** @param {string} name */
function readReport(name) {
  const file = join(reports, `${name}.json`)
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined
}

/**
 * Runs one step under a heading. A step that throws counts as failed.
 *
 * @param {string} name
 * @param {() => Tally | Promise<Tally>} work
 */
async function step(name, work) {
  console.log(`\n── ${name}`)
  const started = performance.now()
  try {
    return await work()
  } catch (error) {
    console.error(error instanceof Error ? error.message : error)
    return tallyStep(false)
  } finally {
    console.log(`${name}: ${((performance.now() - started) / 1000).toFixed(0)} s`)
  }
}

/** Test files that cover every lab and name it in their titles. */
const sharedByLabs = ['tests/golden.test.ts', 'tests/log.test.ts', 'tests/wide-ranges.test.ts', 'tests/lessons/']

/**
 * Runs the test files of both tiers whose path contains `name`, and that lab's tests in the shared files.
 *
 * @param {string} name
 */
async function testsMatching(name) {
  const own = await step(`tests matching ${name}`, () => unitTests('own', [name, '--passWithNoTests']))
  const shared = [...sharedByLabs, '-t', name]
  return [own, await step(`golden runs, ranges and lesson of ${name}`, () => unitTests('shared', shared))]
}

const buildIfStale = () => step('build', async () => tallyStep(isBuilt() || (await build())))

/** `npm test`: static checks, the quick unit tests, the size budget and the main user journeys. */
async function coreSuite() {
  const checks = await step('static checks', check)
  const units = await step('unit tests', () => unitTests('vitest', ['--project=page', '--project=pure']))
  const built = await buildIfStale()
  if (built.failed > 0) {
    console.error('The size check and the browser tests cannot run because the build failed.')
    return [checks, units, built, tallyStep(false), tallyStep(false)]
  }
  const size = await step('size', () => tallyStep(reportSize('dist').length === 0))
  return [checks, units, built, size, await step('browser tests', () => browserTests('core'))]
}

/**
 * `npm run test:extended`: the slow unit tests, every lab in the browser, and the other journeys.
 *
 * @param {readonly string[]} options passed to both Vitest and Playwright, such as `--shard=1/3`
 */
async function extendedSuite(options) {
  const projects = ['--project=formulas', '--project=slow*']
  const units = await step('slow unit tests', () => unitTests('vitest', [...projects, ...options]))
  const built = await buildIfStale()
  if (built.failed > 0) return [units, built]
  return [units, await step('extended browser tests', () => browserTests('extended', options))]
}

/**
 * `npm run test:release`: the browser tests again on other screens, themes, browsers and install methods.
 *
 * @param {readonly string[]} options passed to Playwright
 */
async function releaseSuite(options) {
  const built = await buildIfStale()
  return built.failed > 0 ? [built] : [await step('release browser tests', () => browserTests('release', options))]
}

/** @param {readonly string[]} args `--extended` or `--release` and its options, a lab or engine, or nothing for the core suite */
async function runSelection([selection, ...options]) {
  const installed = await step('install', async () => {
    await ensureInstalled()
    return tallyStep(true)
  })
  if (installed.failed > 0) return [installed]
  if (selection === undefined) return coreSuite()
  if (selection === '--release') return releaseSuite(options)
  return selection === '--extended' ? extendedSuite(options) : testsMatching(selection)
}

function printSlowest() {
  const tests = slowest(readReport('vitest'), readReport('playwright')).slice(0, 10)
  if (tests.length === 0) return
  console.log(['\nSlowest tests:', ...tests.map(({ name, seconds }) => `${seconds.toFixed(1)} s  ${name}`)].join('\n'))
}

rmSync(reports, { recursive: true, force: true })
const tally = sumTallies(await runSelection(process.argv.slice(2)))
process.exitCode = tally.failed > 0 ? 1 : 0
printSlowest()
console.log(`\n${formatSummary(tally)}`)
