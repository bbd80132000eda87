import { formatNumber } from '../../../src/base/units.ts'
import type { AnyLab } from '../../../src/contract/lab.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import type { ContractRule } from '../rule.ts'
import { presetsOf, startRun } from '../running.ts'
import { herdClaims } from './caches.ts'
import { feedbackClaims, hysteresisClaims, oscillationClaims, quotaClaims } from './control.ts'
import { ungrammatical } from './figures.ts'
import { gossipClaims, healthClaims, scalingClaims } from './fleets.ts'
import { shaperClaims } from './flows.ts'
import { gatewayClaims } from './gateway.ts'
import { limiterClaims } from './limits.ts'
import { lockClaims } from './locks.ts'
import { releaseClaims } from './releases.ts'
import { agentClaims, raftClaims, shopClaims } from './replicas.ts'
import { backpressureClaims, breakerClaims, timeoutClaims } from './requests.ts'
import { type CaptionClaim, RunRecorder } from './run-recorder.ts'

/** Captions are sampled until the last step or the event limit, whichever comes first. */
const STEPS = 40
const STEP = 5003
const MAX_EVENTS = 20_000

/** Applies to a generated lab until it has an entry in `claims`. */
const templateClaims: readonly CaptionClaim[] = [[/(\S+) requests? in flight/, (run) => [run.probe('inFlight')]]]

const claims: Readonly<Record<string, readonly CaptionClaim[]>> = {
  'toy-gate': [
    [/(\S+) calls? (?:was|were) refused/, (run) => [Math.round(run.probe('refused') * run.probe('calls')) || 0]],
  ],
  'circuit-breaker': breakerClaims,
  'thundering-herd': herdClaims,
  'cascading-timeouts': timeoutClaims,
  'split-brain': raftClaims,
  'push-or-pull': agentClaims,
  'without-consensus': shopClaims,
  backpressure: backpressureClaims,
  'traffic-shaper': shaperClaims,
  autoscaling: scalingClaims,
  gossip: gossipClaims,
  'health-checks': healthClaims,
  'distributed-lock': lockClaims,
  'rate-limiting': limiterClaims,
  'deployment-controller': releaseClaims,
  'api-gateway': gatewayClaims,
  hysteresis: hysteresisClaims,
  oscillation: oscillationClaims,
  'hierarchical-control': quotaClaims,
  'feedback-loops': feedbackClaims,
}

const formatExpected = (value: string | number): string => (typeof value === 'number' ? formatNumber(value) : value)

/** Returns the caption fragments whose numbers disagree with the run. */
export function* findMismatches(lab: AnyLab, run: RunRecorder, text: string): Iterable<string> {
  for (const [pattern, counted] of claims[lab.id] ?? templateClaims) {
    const [fragment, ...groups] = pattern.exec(text) ?? []
    if (fragment === undefined) continue
    const expected = counted(run, groups).map(formatExpected)
    const differs = groups.some((group, i) => group !== undefined && group !== expected[i])
    if (differs) yield `“${fragment}”, but the run counted ${expected.join(' and ')}`
  }
}

/** Replaces the fragments that a claim verifies with an ellipsis. */
const removeVerified = (lab: AnyLab, text: string): string =>
  (claims[lab.id] ?? templateClaims)
    .flatMap(([pattern]) => pattern.exec(text)?.[0] ?? [])
    .reduce((rest, fragment) => rest.replace(fragment, '…'), text)

export const presetCaptionRules: readonly ContractRule[] = [
  {
    name: 'every number in the captions of presets matches the run',
    *violations({ lab, facts }) {
      if (facts) return
      for (const { name, scenario } of presetsOf(lab)) {
        const run = startRun(lab, scenario)
        const counted = new RunRecorder(lab, run)
        for (let i = 0; i <= STEPS; i += 1) {
          run.advance({ time: i * STEP, event: MAX_EVENTS })
          const text = lab.caption(createRunState(lab, run) as never).text.replaceAll('**', '')
          const [plural] = ungrammatical.exec(text) ?? []
          if (plural) yield `${name} at ${run.now} ms uses a plural in “${plural}”`
          const rest = removeVerified(lab, text)
          if (/\d/.test(rest)) yield `${name} at ${run.now} ms: no claim verifies “${rest}”`
          for (const error of findMismatches(lab, counted, text)) yield `${name} at ${run.now} ms shows ${error}`
        }
      }
    },
  },
]
