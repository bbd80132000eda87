import type { Millis } from '../../../base/units.ts'
import type { Check, Expectation } from '../../../contract/check.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import { checkOfDesignTask, drawChecks, type Requirement, requirement } from '../../../course/model/check.ts'
import { designSlot } from '../design/index.ts'

/** Only the checks matter in the scripts, so they have little traffic. */
const quiet = { liveReads: 'none', lbInterval: 2000, arrivalRate: 1 }

const fault = (at: Millis, act: 'hang' | 'kill'): PlannedAct => ({ at, do: act, with: { replica: 0 } })

const inRotation = { probe: 'available', measures: 'level' } as const
const isOut = (from: Millis, until: Millis, text: string): Expectation => ({
  ...inRotation,
  from,
  until,
  atMost: 8,
  text,
})
const isBack = (from: Millis, until: Millis, text: string): Expectation => ({
  ...inRotation,
  from,
  until,
  atLeast: 9,
  text,
})

const READMIT = 'Only a check that passes shows that a pod has recovered.'

const longHang: Check = {
  fixed: quiet,
  acts: [fault(5000, 'hang')],
  expects: [
    isOut(20_000, 120_000, `{state} has the hung pod in rotation, although its checks keep timing out. ${READMIT}`),
    {
      from: 120_000,
      until: 180_000,
      probe: 'timedReadmissions',
      measures: 'increase',
      atMost: 0,
      text: `A timer returns the hung pod to {state}, although none of its checks has passed. ${READMIT}`,
    },
  ],
}

const slowRestart: Check = {
  fixed: { ...quiet, startTime: 90_000, starting: 'says' },
  acts: [fault(5000, 'kill')],
  expects: [
    isOut(20_000, 95_000, `{state} has the crashed pod in rotation, although its checks keep failing. ${READMIT}`),
  ],
}

/** Two probes are lost, and then the first service loses its database, which its probes query themselves. */
const failuresAfterTimeouts: Check = {
  fixed: { ...quiet, checkMode: 'sequential', firstRuns: 'together', lbTimeout: 500 },
  acts: [
    { at: 4000, set: { probeLoss: 1 } },
    { at: 8000, set: { probeLoss: 0 } },
    { at: 8000, do: 'cut', with: { service: 0, dependency: 0 } },
  ],
  expects: [
    isOut(
      25_000,
      40_000,
      'Two checks timed out, and every check since then has failed, but {state} has the pod in rotation.',
    ),
  ],
}

const relapse: Check = {
  fixed: quiet,
  acts: [fault(5000, 'hang'), { at: 25_000, do: 'heal' }, fault(80_000, 'hang'), { at: 105_000, do: 'heal' }],
  expects: [
    isBack(
      55_000,
      80_000,
      'The hung pod recovered at 25 s and its checks pass, but {state} keeps it out more than 30 s later.',
    ),
    isOut(
      95_000,
      105_000,
      'The readmitted pod hung again at 80 s, and {state} has it in rotation more than 15 s later.',
    ),
    isBack(
      135_000,
      140_000,
      'The pod recovered a second time at 105 s, but {state} keeps it out more than 30 s later.',
    ),
  ],
}

/** Any replica hangs twice, for a short or a long time. */
const drawnRelapses = drawChecks(1, (between) => {
  const replica = between(1, 2)
  const outages = [0, 85_000].map((start) => {
    const from = start + between(3000, 9000)
    return { from, until: from + between(17_000, 40_000) }
  })
  return {
    fixed: quiet,
    acts: outages.flatMap(({ from, until }) => [
      { at: from, do: 'hang', with: { replica } },
      { at: until, do: 'heal' },
    ]),
    expects: outages.flatMap(({ from, until }, index) => [
      isOut(
        from + 15_000,
        until,
        `A pod has hung${index > 0 ? ' again' : ''}, and is in rotation more than 15 s later.`,
      ),
      isBack(until + 30_000, until + 35_000, 'The hung pod has recovered, but is kept out more than 30 s later.'),
    ]),
  }
})

/** Shorter than the probe interval, so that no replica loses two probes in a row. */
const LOSS_TIME: Millis = 1500

const singleLosses: Check = {
  fixed: quiet,
  acts: Array.from({ length: 10 }, (_, index) => 10_000 + 31_000 * index).flatMap((at) => [
    { at, set: { probeLoss: 1 } },
    { at: at + LOSS_TIME, set: { probeLoss: 0 } },
  ]),
  expects: [
    {
      from: 0,
      until: 300_000,
      probe: 'falseRemovals',
      measures: 'increase',
      atMost: 0,
      text:
        'A healthy pod was removed, although it lost at most one probe every 30 s and passed all the others. ' +
        'Count the timeouts in a row, so that a pass starts the count again.',
    },
  ],
}

/** What a load balancer's health check must do. */
export const requirements: readonly Requirement[] = [
  requirement(
    'out',
    'Remove only the hung pod, within 15 s, and keep it out',
    {
      ...checkOfDesignTask(designSlot, 'out'),
      misses: [
        {
          when: [
            { value: 'removals', equals: 0 },
            { value: 'stateSince', above: 0, below: 3000 },
          ],
          text:
            'The pod entered {state} after its first check and never left, so it stayed in rotation when it hung. The ' +
            'diagram must describe more than one check: the state must ' +
            'follow all of a pod’s checks, and one state must decide “out”.',
          showAt: { probe: 'detection', atLeast: 15_000 },
        },
      ],
    },
    longHang,
  ),
  requirement(
    'back',
    'Remove a failing pod before 2% of requests fail, and readmit it within 30 s of its recovery',
    checkOfDesignTask(designSlot, 'back'),
    slowRestart,
    failuresAfterTimeouts,
    relapse,
    ...drawnRelapses,
  ),
  requirement(
    'forgive',
    'Keep healthy pods when single probes are lost',
    {
      ...checkOfDesignTask(designSlot, 'forgive'),
      // A design may keep a replica out until its first probe has passed, so that one is not lost.
      fixed: { ...quiet, arrivalRate: 15 },
      draw: (between) => [{ at: 4000, set: { probeLoss: 0.02 } }, fault(between(5000, 10_000), 'hang')],
      seeds: [0],
    },
    singleLosses,
  ),
]
