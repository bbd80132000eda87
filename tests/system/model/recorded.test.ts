import { expect } from 'vitest'
import { violatedInvariant } from '../../contract/running.ts'
import { testDerivedFile } from '../../derived-files.ts'
import { recordedSystems, runRecorded } from '../recorded-systems.ts'

const counters = ['requests', 'succeeded', 'failed', 'rejected', 'wasted', 'timeouts', 'retries', 'restarts']
const gauges = ['meanLatency', 'responseTime', 'cpu', 'replicas']

/** Returns a run's event hash, and one line of results for the clients and for each service and call. */
function describeRun(recorded: (typeof recordedSystems)[number], index: number): string {
  const { lab, run } = runRecorded(recorded)
  expect(violatedInvariant(lab, run)).toBeUndefined()
  const prefixes = Object.keys(lab.probes).flatMap((key) => /^(.*)requests$/.exec(key)?.[1] ?? [])
  const lines = prefixes.map((prefix) => {
    const values = [...counters, ...gauges].flatMap((name) => {
      const value = lab.probes[prefix + name]?.read(run.world, run.params, run.now)
      return value ? [`${name} ${Number(value.toFixed(4))}`] : []
    })
    return `  ${prefix.slice(0, -1) || 'clients'}: ${values.join(', ')}`.trimEnd()
  })
  return [`System ${index + 1}: ${run.number} events, hash ${run.eventHash()}`, ...lines, ''].join('\n')
}

// The presets never cancel a call or open most kinds of breaker.
testDerivedFile('tests/logs/system-random.txt', () => recordedSystems.map(describeRun).join(''), 'system')
