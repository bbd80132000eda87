import { expect, test } from 'vitest'
import { type DisplayedCaption, updateCaption } from '../../src/app/state/session/displayed-caption.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { autoscaling } from '../../src/labs/autoscaling/lab.ts'
import { backpressure } from '../../src/labs/backpressure/lab.ts'
import { cascadingTimeouts } from '../../src/labs/cascading-timeouts/lab.ts'
import { deploymentController } from '../../src/labs/deployment-controller/lab.ts'
import { healthChecks } from '../../src/labs/health-checks/lab.ts'
import { thunderingHerd } from '../../src/labs/thundering-herd/lab.ts'
import { topLevelState } from '../../src/machine/machine.ts'
import { readCaption } from '../../src/worker/caption.ts'
import { drag, openPlay, playUntil } from '../contract/play-session.ts'

const FRAMES_PER_SECOND = 10
const SECONDS = 30

/** Returns the longest and the total time, in seconds of playback, that captions are held back after a drag. */
function measureLag(lab: AnyLab, dial: string) {
  const run = openPlay(lab, {}, [2, drag(lab, dial, 0.75)])
  const main = lab.diagrams.find(({ key }) => key === lab.main)
  let shown: DisplayedCaption | undefined
  let held = 0
  let longest = 0
  let total = 0
  for (let frame = 1; frame <= SECONDS * FRAMES_PER_SECOND; frame += 1) {
    const second = frame / FRAMES_PER_SECOND
    const caption = readCaption(lab, playUntil(lab, run, second))
    const state = main
      ?.highlight(run.world, run.params as never, run.now)
      .current.map(topLevelState)
      .join()
    shown = updateCaption(shown, { ...caption, time: run.now, state }, 1000 * second, true)
    held = shown.outdated ? held + 1 : 0
    longest = Math.max(longest, held)
    total += Number(held > 0)
  }
  return { longest: longest / FRAMES_PER_SECOND, total: total / FRAMES_PER_SECOND }
}

const labs: readonly AnyLab[] = [backpressure, cascadingTimeouts, thunderingHerd]

test.each(labs.flatMap((lab) => lab.dials.map((dial) => [lab.id, dial, lab] as const)))(
  'the caption of %s lags by at most half of the reading time when %s rises',
  (_, dial, lab) => {
    expect(measureLag(lab, dial).longest).toBeLessThanOrEqual(1.5)
  },
)

const fleets: readonly AnyLab[] = [autoscaling, deploymentController, healthChecks]

test.each(fleets.flatMap((lab) => lab.dials.map((dial) => [lab.id, dial, lab] as const)))(
  'the caption of %s is current for nine tenths of the time when %s rises',
  (_, dial, lab) => {
    expect(measureLag(lab, dial).total).toBeLessThanOrEqual(SECONDS / 10)
  },
)
