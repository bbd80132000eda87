import { setTimeout as delay } from 'node:timers/promises'
import type { Millis } from '../../src/base/units.ts'
import { labOf } from '../../src/contract/derive.ts'
import { loadLab } from '../../src/labs/catalog.ts'
import { withTools } from '../labs/with-tools.ts'
import type { Case, Counts, Program } from './case.ts'
import { Sandbox } from './sandbox.ts'
import { simulate } from './simulate.ts'
import { isBounded, isWithin, SEEDS, type Tolerance } from './tolerance.ts'

export interface Row {
  readonly title: string
  readonly metric: string
  readonly tolerance: Tolerance
  /** The largest difference that a known difference allows. */
  readonly bound: number | undefined
  readonly predicted: readonly number[]
  readonly measured: readonly number[]
  readonly lateness: Millis
  readonly verdict: 'agrees' | 'differs' | 'detected' | 'disturbed' | 'FAILS'
}

/** A comparison whose model comes from the real program, so that there is no scenario to replay. */
export interface Experiment extends Omit<Program, 'cases'> {
  /** What it adds to `notes` is printed below the rows. */
  readonly compare: (notes: string[]) => Promise<Row[]>
}

const BATCH_TIMEOUT: Millis = 150_000

function verdictOf(spec: Case, text: string, isClose: boolean, isInBound: boolean): Row['verdict'] {
  if (!spec.differs) return isClose ? 'agrees' : 'FAILS'
  const unwrapped = text.replace(/\n(#|\/\/) /g, ' ')
  return !isClose && isInBound && spec.differs.disclosure.test(unwrapped) ? 'differs' : 'FAILS'
}

/** Starts one program per seed and returns the measurement. A control uses only the first seed and first probe. */
async function prepare(spec: Case, control?: Case['control']): Promise<() => Promise<Row[]>> {
  const lab = await withTools(labOf((await loadLab(spec.lab))!, spec.set))
  const runs = await Promise.all(
    SEEDS.slice(0, control && 1).map(async (seed) => {
      const { read, run } = simulate(lab, spec, seed)
      const sandbox = new Sandbox()
      const text = control?.edit(run.text) ?? run.text
      return { read, sandbox, text, measure: await spec.start({ ...run, text }, sandbox) }
    }),
  )
  const rowOf = (probe: string, tolerance: Tolerance, counts: readonly Counts[]): Row => {
    const predicted = runs.map(({ read }) => read(probe))
    const measured = counts.map((count) => count[probe] ?? NaN)
    if (![...predicted, ...measured].every(Number.isFinite))
      throw new Error(`“${spec.title}” has no value for ${probe}.`)
    const isClose = isWithin(tolerance, predicted, measured)
    const bound = control ? undefined : spec.differs?.bound
    const isInBound = isBounded(bound ?? 0, predicted, measured)
    const controlVerdict = isClose ? 'FAILS' : 'detected'
    return {
      title: control ? `Control: ${control.title}` : spec.title,
      metric: lab.probes[probe]!.label,
      tolerance,
      bound,
      predicted,
      measured,
      lateness: Math.max(...runs.map(({ sandbox }) => sandbox.lateness)),
      verdict: control ? controlVerdict : verdictOf(spec, runs[0]!.text, isClose, isInBound),
    }
  }
  return async () => {
    const counts = await Promise.all(runs.map(({ measure }) => measure()))
    return Object.entries(spec.compare)
      .slice(0, control && 1)
      .map(([probe, tolerance]) => rowOf(probe, tolerance, counts))
  }
}

async function measureAll(cases: readonly Case[]): Promise<Row[]> {
  const measurements = await Promise.all(
    cases.flatMap((spec) => (spec.control ? [prepare(spec), prepare(spec, spec.control)] : [prepare(spec)])),
  )
  return (await Promise.all(measurements.map((measure) => measure()))).flat()
}

async function timeOut(): Promise<never> {
  await delay(BATCH_TIMEOUT, undefined, { ref: false })
  throw new Error(`The cases did not finish within ${BATCH_TIMEOUT / 1000} s.`)
}

/** Runs cases concurrently, with all their seeds and controls, and stops everything that they started. */
export const compareCases = (cases: readonly Case[]): Promise<Row[]> =>
  Promise.race([measureAll(cases), timeOut()]).finally(() => Sandbox.closeAll())
