// @vitest-environment happy-dom
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { SweepProgress } from '../../../../../src/app/features/play/sweep/SweepProgress.tsx'
import { createSweepStore } from '../../../../../src/app/state/jobs/sweep.ts'
import { measureRun } from '../../../../../src/experiment/sweep.ts'
import { presetScenario } from '../../../../../src/scenario/scenario.ts'
import { listRunIndexes, type Sweep } from '../../../../../src/scenario/sweep/sweep.ts'
import { crowdingLab as lab } from '../../../../worker/door.ts'

test('a finished sweep reports how many runs exceeded a resource limit, and names the setting', () => {
  const cells = [{}, { jamsAfter: 1, rate: 50 }]
  const sweep: Sweep = { scenarios: [presetScenario(lab)], cells, until: 60_000, probes: [], goals: [] }
  const results = listRunIndexes(sweep).map((run) => measureRun(lab, sweep, run))
  const sweeping = { ...createSweepStore().getState(), sweep, results }
  expect(renderToStaticMarkup(<SweepProgress sweeping={sweeping} done="Done." />)).toMatch(
    /1 run could not finish\..*“Jams after”.*Done\./,
  )
})
