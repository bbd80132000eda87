// Stryker cannot draw a sample. This plugin poses as a compiler that rejects the other mutants, so they do not run.
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'

/** @typedef {{ id: string }} Mutant */

/** @type {{ size: number, seed: number, file: string }} The file passes the sample to Stryker's other processes. */
const { size, seed, file } = JSON.parse(process.env['MUTATION_SAMPLE'] ?? '{}')

/** @param {string} id */
const rankOf = (id) => createHash('sha1').update(`${seed} ${id}`).digest().readUInt32BE()

const checker = {
  init: () => Promise.resolve(),
  /** @param {readonly Mutant[]} mutants all of them */
  group(mutants) {
    const ids = mutants.map(({ id }) => id)
    const ranked = ids.map((id) => ({ id, rank: rankOf(id) })).sort((a, b) => a.rank - b.rank)
    writeFileSync(file, JSON.stringify(ranked.slice(0, size).map(({ id }) => id)))
    return Promise.resolve([ids])
  },
  /** @param {readonly Mutant[]} mutants */
  check(mutants) {
    const sample = new Set(JSON.parse(readFileSync(file, 'utf8')))
    const judge = (/** @type {string} */ id) =>
      sample.has(id) ? { status: 'passed' } : { status: 'compileError', reason: 'It is not in the sample.' }
    return Promise.resolve(Object.fromEntries(mutants.map(({ id }) => [id, judge(id)])))
  },
}

export const strykerPlugins = [{ kind: 'Checker', name: 'sample', factory: () => checker }]
