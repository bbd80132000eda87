import { CODE } from '../../../../contract/display/layout.ts'
import { presetLink } from '../../../../scenario/sharing/codec.ts'

/** For each exercise, a preset whose settings its solution code supports. */
const presets: Readonly<Record<string, string>> = {
  'circuit-breaker': 'outage',
  'rate-limiting': 'token-bucket',
  'distributed-lock': 'contention',
  backpressure: 'slow-consumer',
  autoscaling: 'morning',
  gossip: 'rumor',
  'health-checks': 'cache-down',
}

/** Returns the URL fragment of a lab's Code tab, or undefined if the lab is not an exercise. */
export function solutionLink(lab: string): string | undefined {
  const preset = presets[lab]
  return preset && `#${presetLink(lab, preset)}?picture=${CODE}`
}
