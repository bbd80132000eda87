import type { Chart, Metric } from '../../contract/chart.ts'
import { bars, lines, metric, referenceLine, series } from '../../contract/declare.ts'
import { latencyChart } from '../../kits/requests/probes.ts'
import type { params } from './params/index.ts'

const idle = 'No requests yet.'
const spread = (probe: string) => [
  series(`watched${probe}`, 'backend under test'),
  series(`most${probe}`, 'max'),
  series(`least${probe}`, 'min'),
]
const responses = [
  series('answered', 'succeeded', 'fine'),
  series('denied', 'unauthorized', 'idle'),
  series('limited', 'rate limited', 'caution'),
  series('failed', 'failed', 'failed'),
]
const bound = { ...series('shareBound', 'fast-fail bound'), theory: 'Upper bound: probability of being sampled' }

export const charts: readonly Chart<typeof params>[] = [
  bars('answers', 'Responses', 'per second', idle, responses, { floor: 4 }),
  lines('shares', 'Traffic share', '%', idle, [...spread('Share'), bound]),
  lines('hurt', 'Legitimate requests', '%', idle, [series('hurtNow', 'failed', 'failed')], { floor: 0.1 }),
  latencyChart(),

  lines('tries', 'Attempts', 'per request', idle, [series('costNow', 'attempts')], {
    marks: [
      referenceLine('1 + budget', ({ budget, budgetShare }) => (budget === 'none' ? undefined : 1 + budgetShare)),
    ],
  }),
  lines('inFlight', 'In flight', 'per backend', idle, spread('InFlight'), { floor: 4 }),
  lines('usable', 'Available', 'backends', idle, [series('usable', 'available')], {
    stepped: true,
    marks: [
      referenceLine('panic', ({ guard, panic, backends }) => (guard === 'outlier' ? panic * backends : undefined)),
    ],
  }),
  lines('check', 'Token check', 'ms', idle, [series('checkWait', 'wait')], {
    shownWhen: ({ forgedRate, pageLoad, verifyCost }) => forgedRate > 0 || verifyCost * pageLoad >= 1,
  }),
  bars('legitimate', 'Legitimate requests', 'per second', idle, [
    series('legitimateOk', 'succeeded', 'fine'),
    series('hurt', 'failed', 'failed'),
  ]),
]

export const metrics: readonly Metric<typeof params>[] = [
  metric('Succeeded', 'answered', 'of {offered} from all clients', {
    phrase: 'of {offered} requests succeeded',
    tone: 'fine',
  }),
  metric('Failed', 'hurt', 'legitimate requests', { phrase: 'legitimate [request|requests] failed', tone: 'failed' }),
  metric('Recovery time', 'recovery', 'last incident', { none: 'no outage' }),
  metric('Backend attempts', 'cost', 'per request', { none: 'no attempts yet' }),
]
