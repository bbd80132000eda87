import type { ParamValues } from '../../src/contract/param.ts'

interface Gestures {
  set(settings: ParamValues): this
  press(act: string): this
  wait(seconds: number): this
}

/** By lab, the words of the first screen's hint that name its controls, and what a user who follows it does. */
export const hints: Readonly<Record<string, readonly [wording: RegExp, follow: (visit: Gestures) => Gestures]>> = {
  'circuit-breaker': [/backend down/i, (visit) => visit.press('kill')],
  'rate-limiting': [/request rate/i, (visit) => visit.set({ background: 20 })],
  'distributed-lock': [/pause rate/i, (visit) => visit.set({ pauseRate: 0.3 })],
  backpressure: [/consumer slowdown/i, (visit) => visit.set({ slowdown: 6 })],
  autoscaling: [/request rate/i, (visit) => visit.set({ rate: 1500 })],
  gossip: [/message loss/i, (visit) => visit.set({ loss: 0.7 })],
  'health-checks': [/hung pods/i, (visit) => visit.set({ hungShare: 0.5 })],
  'thundering-herd': [/clients/i, (visit) => visit.set({ clients: 5000 })],
  'cascading-timeouts': [
    /deadline propagation off.*arrival rate to 15/i,
    (visit) => visit.set({ passesDeadline: false }).wait(2).set({ arrivalRate: 15 }),
  ],
  'split-brain': [/partition/i, (visit) => visit.press('part')],
  'api-gateway': [/break a backend.*noisy user/i, (visit) => visit.press('break').wait(5).press('noisy')],
  'deployment-controller': [/error rate/i, (visit) => visit.set({ newErrors: 0.3 })],
  'traffic-shaper': [/uploads/i, (visit) => visit.set({ uploads: 6 })],
  oscillation: [/metric delay/i, (visit) => visit.set({ delay: 2000 })],
  'push-or-pull': [/kill workers/i, (visit) => visit.press('kill')],
  'without-consensus': [/request rate/i, (visit) => visit.set({ rate: 10 })],
  'feedback-loops': [/arrival rate/i, (visit) => visit.set({ arrivalRate: 400 })],
  hysteresis: [/noise.*utilization to 65%/i, (visit) => visit.set({ noise: 0.07 }).wait(5).set({ level: 0.65 })],
  'hierarchical-control': [/hotspot multiplier/i, (visit) => visit.set({ crowd: 6 })],
}
