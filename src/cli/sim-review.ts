import type { Execution } from '../api/execution.ts'
import type { RunRequest } from '../api/request.ts'
import { createReview } from '../api/review.ts'
import { isSystem } from '../contract/system/lab.ts'
import { type CliArguments, UsageError } from './sim-arguments.ts'
import type { CliReport } from './sim-report.ts'

/** Runs `--review`. Throws `UsageError` unless the scenario is a system. */
export async function reportReview(request: RunRequest, args: CliArguments, execution: Execution): Promise<CliReport> {
  const { id } = request.lab
  if (!isSystem(request.lab)) throw new UsageError(`--review needs a system, not the lab ${id}: use --system file.`)
  const review = await createReview(request, execution, !args.format)
  if (!review) return { text: '', stopped: ['The review did not finish. Increase the time limit with --within.'] }
  return { text: args.format ? `${JSON.stringify(review, undefined, 2)}\n` : review.markdown, stopped: [] }
}
