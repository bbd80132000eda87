import type { Execution } from '../api/execution.ts'
import { linkTo } from '../api/link.ts'
import { requireLab } from '../api/load.ts'
import { resolveSite } from '../api/site.ts'
import { formatDuration, formatPercent } from '../base/units.ts'
import { specOfLab } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import { specScenario } from '../scenario/scenario.ts'
import type { Drill } from '../system/drills/index.ts'
import { type CliArguments, UsageError } from './sim-arguments.ts'
import { readSystemFile } from './sim-files.ts'
import type { ProgressListener } from './sim-progress.ts'
import type { CliReport } from './sim-report.ts'
import { notation, parseSeed } from './sim-scenario.ts'

class OutOfTime extends Error {}

/** Runs `--drill`. Throws `UsageError` with the reason if no drill can be made. */
export async function reportDrill(
  labs: readonly AnyLab[],
  args: CliArguments,
  execution: Execution,
  listener?: ProgressListener,
): Promise<CliReport> {
  const seed = parseSeed('--drill', args.drill!)
  const site = args.site === undefined ? '' : resolveSite(args.site, notation)
  const lab = requireLab('system', labs)
  const own = args.system === undefined ? undefined : readSystemFile(args.system, lab)
  function onProgress(used: number): void {
    if (execution.isOverdue()) throw new OutOfTime()
    listener?.({ completed: used, total: 1 })
  }
  const { createDrill } = await import('../system/drills/index.ts')
  try {
    const result = await createDrill(lab, seed, { base: own && specOfLab(own), onProgress })
    if (!result.drill) throw new UsageError(`No drill can be made. ${result.reason}`)
    const { drill } = result
    const system = lab.derive!(drill.spec).lab!
    const link = linkTo(site, system, { scenario: specScenario(system), breakpoints: [] }) ?? null
    return {
      text: args.format ? `${JSON.stringify({ seed, ...drill, link }, undefined, 2)}\n` : toText(seed, drill, link),
      notices: own?.plannedActs?.length
        ? ['The system’s own faults are left out, because a drill has one trigger.']
        : [],
      stopped: [],
    }
  } catch (error) {
    if (!(error instanceof OutOfTime)) throw error
    return { text: '', stopped: ['The search for a drill did not finish. Increase the time limit with --within.'] }
  }
}

function toText(seed: number, { controls, trigger, until, weakness }: Drill, link: string | null): string {
  const { at, for: duration } = trigger.fault
  const paragraphs = [
    `Answer key for drill ${seed}`,
    `Trigger:  ${trigger.description} This happens at ${at}${duration ? ` and lasts for ${duration}` : ''}.\n` +
      `Weakness: ${weakness.description}`,
    `In a run of ${formatDuration(until)}, the most affected traffic source or queue loses ` +
      `${formatPercent(controls.weaknessAlone)} of its work with the weakness alone,\n` +
      `${formatPercent(controls.triggerAlone)} with the trigger alone, and ${formatPercent(controls.both)} with both.`,
    link === null ? 'The system is too long for a link.' : `Link: ${link}`,
    '--json has the YAML of the incident and of its solution.',
  ]
  return `${paragraphs.join('\n\n')}\n`
}
