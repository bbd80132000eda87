import type { Execution } from '../api/execution.ts'
import { findFixes, toFixesJson } from '../api/fixes.ts'
import type { RunRequest } from '../api/request.ts'
import { isSystem } from '../contract/system/lab.ts'
import { type Fix, type FixReport, listOffered, listToConfirm } from '../system/analysis/fixes/report.ts'
import {
  describeAssumption,
  describeCosts,
  describeFixMethod,
  describeGain,
  listChanges,
  summarizeFixes,
} from '../system/analysis/fixes/text.ts'
import { type CliArguments, UsageError } from './sim-arguments.ts'
import type { CliReport } from './sim-report.ts'

/** Runs `--suggest-fixes`. Throws `UsageError` unless the scenario is a system. */
export async function reportFixes(
  { lab, shared }: RunRequest,
  args: CliArguments,
  execution: Execution,
): Promise<CliReport> {
  if (!isSystem(lab)) throw new UsageError(`--suggest-fixes needs a system, not the lab ${lab.id}: use --system file.`)
  if (args.until !== undefined && args.until < 1000)
    throw new UsageError('--suggest-fixes needs an --until of at least 1s.')
  const options = {
    seeds: args.seeds === undefined ? undefined : shared.trial.seeds,
    until: args.until,
    screen: args.screen,
  }
  const report = await findFixes(lab, shared.scenario, options, execution)
  return {
    text: args.format ? `${JSON.stringify(toFixesJson(lab, report), undefined, 2)}\n` : toText(report),
    notices: args.format ? report.notices : [],
    stopped:
      report.stage === 'done' ? [] : ['The search for fixes did not finish. Increase the time limit with --within.'],
  }
}

function describeFix(fix: Fix, marker: string, report: FixReport): string {
  const details = [
    ...describeAssumption(fix),
    describeGain(fix, report),
    fix.reason,
    ...describeCosts(fix),
    ...fix.tradeOffs.map((text) => `Trade-off: ${text}`),
    ...listChanges(fix).map((line) => `  ${line}`),
  ]
  return [`${marker} ${fix.label}${fix.verdict === 'improves' ? ' (partial fix)' : ''}`, ...details].join('\n   ')
}

function toText(report: FixReport): string {
  const { fixes, notices, stage } = report
  const paragraphs = [
    [stage === 'done' ? summarizeFixes(report) : 'The search is incomplete.', ...notices].join(' '),
    ...fixes.map((fix, index) => describeFix(fix, `${index + 1}.`, report)),
    ...listToConfirm(report).map((fix) => describeFix(fix, 'To confirm:', report)),
    ...(listOffered(report).length > 0
      ? [`${describeFixMethod(report)} --json has the complete YAML of each fix.`]
      : []),
  ]
  return `${paragraphs.join('\n\n')}\n`
}
