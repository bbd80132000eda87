import { formatDuration, formatNumber, type Millis } from '../../../base/units.ts'
import type { Check } from '../../../contract/check.ts'
import { allOf, drawChecks, type Requirement } from '../../../course/model/check.ts'
import type { ShaperWorld } from '../model/world.ts'
import type { params, ShaperParams } from '../params.ts'
import {
  dropsNothing,
  keepsOrder,
  keepsRate,
  MIN_SHARE,
  protectsCalls,
  type ShaperJudge,
  sharesFairly,
  usesRate,
  waitsAtMost,
} from './coding-judges.ts'

/** A slow link keeps the number of packets, and so the time of a check, small. */
export const system: Partial<ShaperParams> = {
  lineRate: 1,
  calls: 1,
  films: 0,
  pages: 0,
  uploads: 0,
  shaperBurst: 30_000,
}

const bursty = { lineRate: 10, shapedTo: 0.1, shaperBurst: 100_000, calls: 0 }
const sendBursts = (...times: readonly Millis[]) => times.map((at) => ({ at, do: 'burst' }))
const camera = { mislabelled: 'camera', cameraRate: 1.2 } as const

function run(
  situation: string,
  until: Millis,
  story: Check<typeof params>,
  judges: () => readonly ShaperJudge[],
): Check<typeof params, ShaperWorld> {
  return {
    situation,
    until,
    ...story,
    fixed: { ...system, ...story.fixed },
    createJudge: () => allOf([keepsOrder, keepsRate(), protectsCalls(), ...judges()]),
  }
}

const severalCalls = drawChecks(1, (between) => {
  const fixed = { calls: between(3, 4), uploads: between(4, 8) }
  return run(`${fixed.calls} calls share the link with ${fixed.uploads} uploads.`, 800, { fixed }, () => [usesRate(0)])
})

/** The bucket must fill to `burst`, and no further, in a pause too. */
const otherLimits = drawChecks(2, (between, turn) => {
  const rate = [between(5, 7), between(15, 20)][turn]! / 10
  const shaperBurst = 1000 * [between(6, 10), between(14, 20)][turn]!
  const at = 100 * between(2, 6)
  const acts = [
    { at, set: { uploads: 2 } },
    { at: at + 500, set: { uploads: 0 } },
    { at: at + 1600, set: { uploads: 3 } },
  ]
  const situation =
    `rate is ${formatNumber(125_000 * rate)}, and burst is ${formatNumber(shaperBurst)}. ` +
    `Uploads start at ${formatDuration(at)}, stop, and start again.`
  return run(situation, at + 2400, { fixed: { lineRate: 5, shapedTo: rate / 5, shaperBurst }, acts }, () => [
    usesRate(at + 1800),
  ])
})

const smallPackets = drawChecks(1, (between) => {
  const fixed = { ...camera, cameraRate: 0.5, cameraPacket: 100, lineRate: 1, uploads: between(3, 4) }
  const situation =
    'A camera sends packets of about 100 bytes, marked as voice, ' +
    `beside a call and ${fixed.uploads} uploads. Shares are measured in bytes.`
  return run(situation, 1300, { fixed }, () => [usesRate(0), sharesFairly(300)])
})

/** Halves the number of packets, in runs without calls. */
const halfRate = { shapedTo: 0.5, shaperBurst: 15_000, calls: 0 }

export const rules: readonly Requirement<typeof params, ShaperWorld>[] = [
  {
    key: 'priority',
    title: 'A call’s packets are never dropped, and wait at most 40 ms',
    checks: [
      run('A call shares the link with 16 uploads.', 1500, { fixed: { uploads: 16 } }, () => [usesRate(0)]),
      ...severalCalls,
      run(
        'Eight calls start at 0.3 s beside two uploads, and need most of the link.',
        700,
        { fixed: { calls: 0, uploads: 2 }, acts: [{ at: 300, set: { calls: 8 } }] },
        () => [],
      ),
    ],
  },
  {
    key: 'limit',
    title: 'Send at most burst + rate × time, and use at least 90% of the rate',
    checks: [
      run(
        'The link is four times as fast as the rate, and two uploads start at 1 s.',
        3500,
        { fixed: { lineRate: 4, shapedTo: 0.25 }, acts: [{ at: 1000, set: { uploads: 2 } }] },
        () => [usesRate(1500)],
      ),
      ...otherLimits,
    ],
  },
  {
    key: 'burst',
    title: 'After a quiet period, a full burst leaves within 150 ms, without loss',
    checks: [
      run(
        'burst is 100,000 bytes, and one flow sends that much at 1 s and at 2 s.',
        2300,
        {
          fixed: bursty,
          acts: sendBursts(1000, 2000),
        },
        () => [dropsNothing, waitsAtMost(150)],
      ),
    ],
  },
  {
    key: 'fairness',
    title: 'Every upload gets at least 60% of an equal share',
    checks: [
      run(
        'One upload has the link to itself, until two more start at 2 s.',
        4500,
        { fixed: { uploads: 1, calls: 0 }, acts: [{ at: 2000, set: { uploads: 3 } }] },
        () => [usesRate(0), sharesFairly(2000)],
      ),
      run(
        'One of two uploads stops at 0.2 s, and starts again at 3 s.',
        4500,
        {
          fixed: { ...halfRate, uploads: 2 },
          acts: [
            { at: 200, set: { uploads: 1 } },
            { at: 3000, set: { uploads: 2 } },
          ],
        },
        () => [sharesFairly(3000)],
      ),
    ],
  },
  {
    key: 'greedy',
    title: 'A greedy flow marked as voice harms neither calls nor uploads, and still gets 20% of a share of the bytes',
    checks: [
      run(
        'From 1 s on, a camera floods the link with packets marked as voice, beside a call and two uploads.',
        4000,
        { fixed: { uploads: 2 }, acts: [{ at: 1000, set: camera }] },
        () => [usesRate(0), sharesFairly(1000)],
      ),
      ...smallPackets,
      run(
        'A camera marked as voice sends less than a call for 3 s, and then floods the link beside a call and an upload.',
        4000,
        {
          fixed: { ...camera, cameraRate: 0.02, cameraPacket: 200, calls: 0 },
          acts: [{ at: 3000, set: { cameraRate: 1.2, cameraPacket: 1000, calls: 1, uploads: 1 } }],
        },
        () => [sharesFairly(3000)],
      ),
      run(
        'Two uploads are marked as voice, beside a call and an honest upload.',
        1200,
        { fixed: { mislabelled: 'uploads', uploads: 1 } },
        () => [sharesFairly(200)],
      ),
    ],
  },
  {
    key: 'types',
    title: 'No type starves another: when video, web and uploads compete, each flow gets 20% of an equal share',
    checks: [
      run(
        'A video, a web page and two uploads each want more than their share.',
        1700,
        { fixed: { ...halfRate, films: 1, uploads: 2 }, acts: [{ at: 0, do: 'page' }] },
        () => [usesRate(0), sharesFairly(200, MIN_SHARE)],
      ),
    ],
  },
  {
    key: 'queue',
    title: 'Drop what cannot be sent: no packet is queued for more than 1.5 s',
    checks: [
      run(
        'A camera that never slows down overloads the link, beside an upload.',
        4000,
        { fixed: { ...camera, uploads: 1, calls: 0 } },
        () => [waitsAtMost(1500), usesRate(0), sharesFairly(1000)],
      ),
      run(
        'A second burst has to wait for the rate, and no packet arrives after it.',
        2200,
        { fixed: bursty, acts: sendBursts(100, 500) },
        () => [waitsAtMost(1500)],
      ),
      run(
        'A video and a burst of web traffic overload the link for 0.6 s.',
        2200,
        { fixed: { ...halfRate, films: 1 }, acts: [...sendBursts(0), { at: 600, set: { films: 0 } }] },
        () => [waitsAtMost(1500)],
      ),
    ],
  },
]
