import { expect, test } from 'vitest'
import { selectCaption } from '../../../src/contract/caption.ts'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import { deploymentController as lab } from '../../../src/labs/deployment-controller/lab.ts'
import { model } from '../../../src/labs/deployment-controller/model/index.ts'
import type { ReleaseParams } from '../../../src/labs/deployment-controller/params/index.ts'
import { runnerOf } from '../runner.ts'

const { play } = runnerOf(lab, model)
const captionOf = (run: ReturnType<typeof play>): string =>
  selectCaption(lab, createRunState(lab, run as never) as never).text
const release: PlannedAct = { at: 1000, do: 'release' }
const idle = { arrivalRate: 0, pause: 300_000 } as const

test('promoting a release leaves its inconclusive analysis inconclusive', () => {
  const set = { ...idle, noData: 'inconclusive', inconclusiveLimit: 2 } as const
  expect(captionOf(play(100_000, set, [release]))).toContain('because its analysis is inconclusive')
  const { analysis, stable } = play(300_000, set, [release, { at: 100_000, do: 'promote' }]).world.rollout
  expect([analysis.phase, analysis.inconclusive, stable.version]).toEqual(['inconclusive', 3, 2])
})

test('promoting a release ends its running analysis as successful', () => {
  expect(play(20_000, idle, [release, { at: 15_000, do: 'promote' }]).world.rollout.analysis.phase).toBe('successful')
})

test.each<[Partial<ReleaseParams>, readonly PlannedAct[], string]>([
  [{ ...idle, noData: 'fail' }, [], '3 checks failed with no data'],
  [{ ...idle, noData: 'error' }, [], 'its metrics queries kept failing or returning no data'],
  [{ newErrors: 0.5 }, [], '3 checks failed with too many errors'],
  [{ newErrors: 0, slowdown: 3, latencyLimit: 200 }, [], '3 checks failed with high latency'],
  [idle, [{ at: 20_000, do: 'abort' }], 'an operator aborted it'],
])('the final caption of a rollback with %o keeps its cause', (set, acts, cause) => {
  expect(captionOf(play(200_000, set, [release, ...acts]))).toContain(`**rolled back** because ${cause}.`)
})
