import { simulationSetup, toInterventions } from '../../src/scenario/run.ts'
import { encodeLink, readLink } from '../../src/scenario/sharing/codec.ts'
import { Digest } from '../../src/sim/digest.ts'
import { SeekableRun } from '../../src/sim/seekable-run.ts'
import type { Snapshot } from '../../src/sim/simulation.ts'
import { Simulation } from '../../src/sim/simulation.ts'
import { sampleSize } from '../sample.ts'
import type { ContractRule } from './rule.ts'
import {
  getReferenceRuns,
  MAX_EVENTS,
  RUN_DURATION,
  randomIntegers,
  runBriefly,
  sampleScenarios,
  startRun,
} from './running.ts'
import { fromJson, toJson } from './snapshot-json.ts'

const END = { time: RUN_DURATION, event: MAX_EVENTS }
/** Far enough into a run for seeks to start from checkpoints. */
const SEEK_LIMIT = { time: 10 * RUN_DURATION, event: 3 * MAX_EVENTS }
/** The other scenarios seek within the checked run. */
const LONG_SEEK_RUNS = 3
const SEEKS = sampleSize(8, 50)

/** A simulation whose events cannot be changed once they are scheduled. */
class FrozenEventSimulation extends Simulation<never, unknown, unknown> {
  override at(due: number, event: unknown): void {
    super.at(due, deepFreeze(event))
  }

  override after(delay: number, event: unknown): void {
    super.after(delay, deepFreeze(event))
  }
}

function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value
  for (const part of Object.values(value)) deepFreeze(part)
  return Object.freeze(value)
}

const digestOf = (value: unknown): string => {
  const digest = new Digest()
  digest.value(value)
  return digest.toString()
}

export const determinismRules: readonly ContractRule[] = [
  {
    name: 'runs are deterministic and depend on the seed',
    *violations({ lab }) {
      for (const { digest, name, scenario } of getReferenceRuns(lab)) {
        if (runBriefly(lab, scenario).stateHash() !== digest) yield `${name} runs differently the second time`
      }
      const seeds = [1, 2, 3].map((seed) =>
        runBriefly(lab, { ...getReferenceRuns(lab)[0]?.scenario, seed } as never).stateHash(),
      )
      if (new Set(seeds).size < 3) yield 'seeds make no difference'
    },
  },
  {
    name: 'frame length and observers do not affect a run',
    *violations({ lab }) {
      for (const { digest, name, scenario } of getReferenceRuns(lab)) {
        const run = startRun(lab, scenario)
        for (const time of [...randomIntegers(60, RUN_DURATION)].sort((a, b) => a - b)) run.advance({ ...END, time })
        run.advance(END)
        // A frame that ends between the last allowed event and the next one leaves the clock at the frame's end.
        const direct = run.number === END.event && run.stateHash() !== digest ? startRun(lab, scenario) : undefined
        direct?.advance(run.position)
        const expected = direct?.stateHash() ?? digest
        if (run.stateHash() !== expected) yield `${name} differs when advanced frame by frame`
        const stepped = startRun(lab, scenario)
        stepped.observer = { handling: () => {}, onPart: () => {}, sampled: () => {} }
        while (stepped.advance(END, { events: 97 }) === 'behind') stepped.snapshot()
        if (stepped.stateHash() !== digest) yield `${name} differs when stepped or observed`
      }
    },
  },
  {
    name: 'seeking gives the same state as replaying',
    *violations({ lab }) {
      for (const [index, { name, scenario }] of sampleScenarios(lab).entries()) {
        const isLong = index < LONG_SEEK_RUNS
        const timeline = new SeekableRun(simulationSetup(lab, scenario), toInterventions(lab, scenario))
        timeline.seek(isLong ? SEEK_LIMIT : END)
        const eventNumbers = randomIntegers(isLong ? SEEKS : 2, timeline.simulation.number)
        const digests = new Map<number, string>()
        const run = startRun(lab, scenario)
        for (const event of [...eventNumbers].sort((a, b) => a - b)) {
          run.advance({ time: Infinity, event })
          digests.set(event, run.stateHash())
        }
        for (const event of eventNumbers) {
          timeline.seek({ time: Infinity, event })
          if (timeline.simulation.stateHash() !== digests.get(event)) yield `${name} differs at event ${event}`
        }
      }
    },
  },
  {
    name: 'a run resumes identically from a JSON copy or structured clone of its snapshot',
    *violations({ lab }) {
      for (const { digest, name, scenario } of getReferenceRuns(lab)) {
        const run = startRun(lab, scenario)
        run.advance(END, { events: 700 })
        const snapshot = run.snapshot() as Snapshot<never, unknown, unknown>
        const original = digestOf(snapshot)
        for (const [how, copied] of [
          ['JSON', fromJson(toJson(snapshot))],
          ['a clone', structuredClone(snapshot)],
        ] as const) {
          if (digestOf(copied) !== original) yield `${name} loses data in ${how}`
          const other = startRun(lab, scenario)
          other.restore(copied as never)
          other.advance(END)
          if (other.stateHash() !== digest) yield `${name} resumes differently from ${how}`
        }
      }
    },
  },
  {
    name: 'handlers do not mutate events',
    *violations({ lab }) {
      for (const { digest, name, scenario } of getReferenceRuns(lab)) {
        const run = new FrozenEventSimulation(simulationSetup(lab, scenario) as never)
        run.plan(deepFreeze(toInterventions(lab, scenario)) as never)
        run.advance(END)
        if (run.stateHash() !== digest) yield `${name} differs`
      }
    },
  },
  {
    name: 'a link reproduces its run exactly',
    *violations({ lab }) {
      for (const { digest, name, position, scenario } of getReferenceRuns(lab)) {
        const read = readLink(encodeLink({ scenario, position, breakpoints: [] }), [lab])
        if (read.kind !== 'lab' || read.errors.length > 0) yield `${name} has no valid link`
        else {
          const again = startRun(lab, read.shared.scenario)
          again.advance(read.shared.position ?? END)
          if (again.stateHash() !== digest) yield `${name} differs`
        }
      }
    },
  },
]
