import type { AnyLab } from '../contract/lab.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Fix, FixReport } from '../system/analysis/fixes/report.ts'
import { type FixOptions, searchFixes } from '../system/analysis/fixes/search.ts'
import { describeAssumption, describeCosts, describeGain, summarizeFixes } from '../system/analysis/fixes/text.ts'
import type { Execution } from './execution.ts'
import { runSearch } from './search.ts'

/** Searches for fixes. At the time limit, it returns the report so far, whose stage is not `done`. */
export async function findFixes(lab: AnyLab, scenario: Scenario, options: FixOptions, execution: Execution) {
  let latest: FixReport | undefined
  function onUpdate(report: FixReport): void {
    if (report.total !== latest?.total) execution.plan(report.total)
    latest = report
    options.onUpdate?.(report)
  }
  const pause = () => execution.pause()
  const report = await runSearch(lab, execution, (runSweep) =>
    searchFixes(lab, scenario, runSweep, { ...options, onUpdate, pause }),
  )
  return report ?? latest!
}

export const withSummary = (fix: Fix, report: FixReport) => ({
  ...fix,
  summary: [...describeAssumption(fix), describeGain(fix, report), ...describeCosts(fix)].join(' '),
})

export const toFixesJson = ({ id, semantics }: AnyLab, report: FixReport) => ({
  lab: id,
  semantics,
  complete: report.stage === 'done',
  summary: summarizeFixes(report),
  until: report.until,
  seed: report.seed,
  seeds: report.seeds,
  tried: report.tried,
  incident: report.incident,
  settled: report.incident !== undefined && report.unsettled === undefined,
  withheld: report.withheld,
  causes: report.causes,
  unobserved: report.unobserved,
  unservable: report.unservable,
  fixes: report.fixes.map((fix) => withSummary(fix, report)),
  ...(report.fallback && { fallback: withSummary(report.fallback, report) }),
  ...(report.cache && { cache: withSummary(report.cache, report) }),
  warnings: report.notices,
})
