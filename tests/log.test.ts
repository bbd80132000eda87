import { formatTimestamp } from '../src/base/units.ts'
import { labOf } from '../src/contract/derive.ts'
import { fillTemplate, formatParams, formatPartValues, partTextFor } from '../src/contract/display/text.ts'
import type { AnyLab } from '../src/contract/lab.ts'
import type { Params } from '../src/contract/param.ts'
import type { Preset } from '../src/contract/preset.ts'
import { loadLabs, loadSystemLab } from '../src/labs/catalog.ts'
import { simulationSetup, toInterventions } from '../src/scenario/run.ts'
import { presetScenario } from '../src/scenario/scenario.ts'
import { Simulation } from '../src/sim/simulation.ts'
import { testDerivedFile } from './derived-files.ts'

const catalog: readonly AnyLab[] = [...(await loadLabs()), await loadSystemLab()]

/** Maximum number of log lines, unless more are needed to show each part once. */
const MAX = 70

interface Line {
  readonly text: () => string
  /** The one-based occurrence number of the line's part. */
  readonly time: number
}

/**
 * Formats the start of a preset: time, part, message and guard. Occurrences per part are capped to fit,
 * and the last line states the cap.
 */
function logOf(base: AnyLab, preset: Preset<Params>): string {
  const scenario = presetScenario(base, preset.key)
  const lab = labOf(base, scenario.params)
  const run = new Simulation(simulationSetup(lab, scenario))
  const taken = new Map<number, number>()
  const lines: Line[] = []
  run.plan(toInterventions(lab, scenario))
  run.observer = {
    onPart(part, ...numbers) {
      const time = (taken.get(part) ?? 0) + 1
      taken.set(part, time)
      if (time > MAX) return
      const words = partTextFor(lab, part, run.params)
      const { now, params } = run
      function text(): string {
        const known = { ...formatParams(lab.params, params as never), ...formatPartValues(words, numbers, 0) }
        const rule = words.rule === undefined ? '' : ` [${fillTemplate(words.rule, known)}]`
        const says = fillTemplate(words.message ?? words.description, known)
        return `${formatTimestamp(now)} ${lab.partRegistry.names[part]}: ${says}${rule}`
      }
      lines.push({ time, text })
    },
  }
  run.advance({ time: preset.shows.by, event: Infinity })
  const told = (times: number) => lines.filter(({ time }) => time <= times)
  let times = 1
  while (times < MAX && told(times + 1).length <= MAX) times += 1
  const head = `${lab.title}: ${preset.title}, seed ${preset.seed}`
  return [head, ...told(times).map(({ text }) => text()), `Each part up to ${times} times.`, ''].join('\n')
}

/** Each lab's first preset, and every preset of the system builder, because each is a different system. */
const logged = catalog.flatMap((lab) =>
  (lab.presets as readonly Preset<Params>[])
    .slice(0, lab.derive ? undefined : 1)
    .map((preset) => ({ lab, preset, name: lab.derive ? `${lab.id}-${preset.key}` : lab.id })),
)

// A change in behaviour is reviewed as a diff of these files.
for (const { lab, name, preset } of logged) testDerivedFile(`tests/logs/${name}.txt`, () => logOf(lab, preset), lab.id)
