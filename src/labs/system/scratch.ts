import type { Preset } from '../../contract/lesson.ts'
import type { Params } from '../../contract/param.ts'

const spec = `title: My system
traffic: { to: web, rate: 100, timeout: 3s }
services:
  web:
    replicas: 1
    workers: 32
    queue: 100
    serviceTime: 10ms
    # Replicas start and stop as they do in Kubernetes.
    startupProbe: false
    endpointDelay: 2s
    terminationGracePeriod: 30s
`

/** The smallest useful system, as a starting point for the user's own. */
export const scratch: Preset<Params> = {
  key: 'scratch',
  title: 'Start from scratch',
  watch: 'Press “Add service” to give web something to call.',
  description: 'Build your own system from one service and its clients.',
  params: { spec } as never,
  acts: [],
  seed: 1,
  fault: ['web.slow', 'web.recover'],
  shows: { by: 1000, parts: { 'web-request.responds': 1 } },
}
