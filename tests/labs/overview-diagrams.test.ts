import { expect, test } from 'vitest'
import { nodeInfo } from '../../src/app/diagram/topology.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { ParamValues } from '../../src/contract/param.ts'
import { apiGateway } from '../../src/labs/api-gateway/lab.ts'
import { oscillation } from '../../src/labs/oscillation/lab.ts'
import { pushOrPull } from '../../src/labs/push-or-pull/lab.ts'
import { withoutConsensus } from '../../src/labs/without-consensus/lab.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { startRun } from '../contract/running.ts'

/** The Overview's diagram 12 s into a lab's first preset. */
function overviewOf(lab: AnyLab, settings: ParamValues = {}) {
  const scenario = presetScenario(lab)
  const run = startRun(lab, { ...scenario, params: { ...scenario.params, ...settings } })
  run.advance({ time: 12_000, event: Infinity })
  const params = run.params as never
  const key = lab.layout.overviewDiagram(params)
  const { current, notes = {} } = lab.diagrams
    .find((diagram) => diagram.key === key)!
    .highlight(run.world, params, run.now)
  return {
    notes,
    states: current.map((state) => nodeInfo(lab.partRegistry.diagrams[key], state).label),
    count: (edge: string) => run.tally.counts[lab.partRegistry.names.indexOf(`${key}.${edge}`)]!,
    probe: (name: string) => lab.probes[name]!.read(run.world, params, run.now),
  }
}

test('the gateway uses circuit breaker state names once breakers are enabled', () => {
  const { count, states } = overviewOf(apiGateway)
  expect(states).toEqual(['Closed', 'Open'])
  expect(count('barred')).toBe(1)
})

test('the push diagram accounts for every command and every agent that is out of sync', () => {
  const { count, notes, probe } = overviewOf(pushOrPull)
  expect(count('delivered') + count('lost')).toBe(100)
  expect(Number.parseFloat(notes['stale']!) + Number.parseFloat(notes['drift']!)).toBe(probe('wrong'))
})

test('acknowledged push retries once for each lost message', () => {
  const { count } = overviewOf(pushOrPull, { way: 'ack' })
  expect(count('retries')).toBeGreaterThan(0)
  expect(count('retries')).toBe(count('lost') + count('ackLost'))
})

test.each(['merge', 'overwrite'])('the replication diagram agrees with the metrics under %s', (way) => {
  const { count, probe } = overviewOf(withoutConsensus, { way })
  expect([count('accepts'), count('oversells')]).toEqual([probe('sold'), probe('bad')])
})

test('the control loop does not reveal a hidden instance count', () => {
  expect(overviewOf(oscillation, { blind: true }).notes['instances']).toBe('hidden')
})
