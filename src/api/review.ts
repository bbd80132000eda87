import { composeReview } from '../system/analysis/review/document.ts'
import { writeMarkdown } from '../system/analysis/review/markdown.ts'
import { reviewSystem } from '../system/analysis/review/review.ts'
import type { Execution } from './execution.ts'
import { withSummary } from './fixes.ts'
import type { RunRequest } from './request.ts'
import { runSearch } from './search.ts'
import { toBreakingPointJson, toWeaknessJson } from './weak-points.ts'

/** Reviews a system, and returns what `--review --json` prints. There is no result if the time limit ends it. */
export async function createReview({ lab, shared, site }: RunRequest, execution: Execution) {
  const review = await runSearch(lab, execution, (runSweep) =>
    reviewSystem(lab, shared.scenario, runSweep, {
      site,
      pause: () => execution.pause(),
      onProgress: ({ total }) => execution.plan(total),
    }),
  )
  return (
    review && {
      lab: lab.id,
      semantics: lab.semantics,
      markdown: writeMarkdown(composeReview(review)),
      breakingPoints: review.breakingPoints.map((found) => toBreakingPointJson(lab, review.search, found)),
      risks: review.risks.map(({ links, report, weakness }) => ({
        ...toWeaknessJson(weakness),
        until: report.until,
        incident: report.incident!,
        fix: report.fixes[0] && withSummary(report.fixes[0], report),
        links,
      })),
    }
  )
}
