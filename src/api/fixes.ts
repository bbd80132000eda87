import type { AnyLab } from '../contract/lab.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Sweep } from '../scenario/sweep/sweep.ts'
import type { Fix, FixReport } from '../system/analysis/fixes/report.ts'
import { type FixOptions, searchFixes } from '../system/analysis/fixes/search.ts'
import { describeAssumption, describeCosts, describeGain, summarizeFixes } from '../system/analysis/fixes/text.ts'
import { runBatch } from './batch.ts'
import type { Execution } from './execution.ts'
import { countRuns } from './worker-protocol.ts'

class OutOfTime extends Error {}

/** Searches for fixes. At the time limit, it returns the report so far, whose stage is not `done`. */
export async function findFixes(lab: AnyLab, scenario: Scenario, options: FixOptions, execution: Execution) {
  let latest: FixReport | undefined
  async function runSweep(sweep: Sweep, onRun: () => void) {
    const results = await runBatch(lab, sweep, execution)
    if (results.length < countRuns(sweep)) throw new OutOfTime()
    for (const _ of results) onRun()
    return results
  }
  function onUpdate(report: FixReport): void {
    if (report.total !== latest?.total) execution.plan(report.total)
    latest = report
    options.onUpdate?.(report)
  }
  try {
    return await searchFixes(lab, scenario, runSweep, { ...options, onUpdate, pause: () => execution.pause() })
  } catch (error) {
    if (error instanceof OutOfTime) return latest!
    throw error
  }
}

const withSummary = (fix: Fix, report: FixReport) => ({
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
  unobserved: report.unobserved,
  unservable: report.unservable,
  fixes: report.fixes.map((fix) => withSummary(fix, report)),
  ...(report.fallback && { fallback: withSummary(report.fallback, report) }),
  warnings: report.notices,
})
