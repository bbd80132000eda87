import { readFileSync } from 'node:fs'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { type Scenario, specScenario } from '../../src/scenario/scenario.ts'
import { type AnyRun, startRun } from '../contract/running.ts'
import { compile } from './run.ts'

interface RecordedSystem {
  readonly system: object
  readonly seed: number
  readonly acts: readonly PlannedAct[]
}

/** Systems with faults and changed settings, drawn once from the generators of `random-systems.test.ts`. */
export const recordedSystems: readonly RecordedSystem[] = readFileSync('tests/system/recorded-systems.jsonl', 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

/** Long enough for one evaluation of an autoscaler. */
const DURATION = 16_000

export function runRecorded({ acts, seed, system }: RecordedSystem): { lab: AnyLab; scenario: Scenario; run: AnyRun } {
  const lab = compile(system)
  const scenario = { ...specScenario(lab), seed, acts }
  const run = startRun(lab, scenario)
  run.advance({ time: DURATION, event: Infinity })
  return { lab, scenario, run }
}
