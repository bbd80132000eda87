import type { Execution } from '../api/execution.ts'
import type { RunRequest } from '../api/request.ts'
import { createReview } from '../api/review.ts'
import { isSystem } from '../contract/system/lab.ts'
import { entitleRisk } from '../system/analysis/review/cause.ts'
import type { ProvisionalReview } from '../system/analysis/review/review.ts'
import { type CliArguments, UsageError } from './sim-arguments.ts'
import type { FindingListener } from './sim-progress.ts'
import type { CliReport } from './sim-report.ts'

function listFindings({ found }: ProvisionalReview): readonly string[] {
  return [
    ...(found?.risks ?? []).map((risk) => {
      const [fix] = risk.report.fixes
      return fix ? `Tested fix for “${entitleRisk(risk)}”: ${fix.label}.` : `No fix found for “${entitleRisk(risk)}”.`
    }),
    ...(found?.pending ?? []).map(({ headline }) => `Provisional risk: ${headline}.`),
  ]
}

/** Runs `--review`. Throws `UsageError` unless the scenario is a system. */
export async function reportReview(
  request: RunRequest,
  args: CliArguments,
  execution: Execution,
  onFinding?: FindingListener,
): Promise<CliReport> {
  const { id } = request.lab
  if (!isSystem(request.lab)) throw new UsageError(`--review needs a system, not the lab ${id}: use --system file.`)
  const announced = new Set<string>()
  const review = await createReview(request, execution, {
    isMarkdownOnly: !args.format,
    onProvisional(provisional) {
      for (const line of listFindings(provisional)) {
        if (!announced.has(line)) onFinding?.(line)
        announced.add(line)
      }
    },
  })
  if (!review) return { text: '', stopped: ['The review did not finish. Increase the time limit with --within.'] }
  return { text: args.format ? `${JSON.stringify(review, undefined, 2)}\n` : review.markdown, stopped: [] }
}
