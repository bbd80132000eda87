import { withBaseline } from '../../../course/model/recipe.ts'
import { useBaselineRun } from '../run/baseline-store.ts'
import { followSlowerRun } from '../run/pace.ts'
import { SecondaryRun } from '../run/secondary-run.ts'
import { useLesson } from '../session/lesson.ts'
import { showNotice } from '../session/session.ts'

const getActiveBaseline = () => useLesson.getState().active?.step.baseline

/** Runs a step's baseline alongside the current run. Returns a function that stops it. */
export function startBaselineRun(getBaseline = getActiveBaseline): () => void {
  // A baseline that trails would still look healthy when the fault begins.
  const release = followSlowerRun()
  const run = new SecondaryRun(useBaselineRun, {
    name: 'The run for comparison',
    vary(scenario) {
      const baseline = getBaseline()
      return baseline ? withBaseline(scenario, baseline) : scenario
    },
    ended(failure) {
      release()
      if (failure !== undefined) showNotice('The run for comparison failed, so it is not shown.', [failure])
    },
  })
  return () => {
    release()
    run.close()
  }
}
