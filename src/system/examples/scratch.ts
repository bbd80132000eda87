import type { Params } from '../../contract/param.ts'
import type { Preset } from '../../contract/preset.ts'
import { clusterTiming } from '../mechanisms/termination/settings.ts'

const spec = `title: My system
traffic: { to: web, rate: 100, timeout: 3s }
services:
  web:
    replicas: 1
    workers: 32
    queue: 100
    serviceTime: 10ms
`

/** The smallest useful system. Its replicas start and stop without the delays of a cluster. */
export const scratch: Preset<Params> = {
  key: 'scratch',
  title: 'One service without controller delays',
  watch: 'Open Add, and drag “Service” or “Database” onto web to give it something to call.',
  description: 'One service whose callers learn at once that a replica has gone.',
  params: { spec },
  acts: [],
  seed: 1,
  fault: ['web.slow', 'web.recover'],
  shows: { by: 1000, parts: { 'web-request.responds': 1 } },
}

const timing = Object.entries(clusterTiming).map(([key, value]) => `    ${key}: ${value}\n`)

/** The starting point for the user's own system. */
export const newSystem: Preset<Params> = {
  ...scratch,
  key: 'new',
  title: 'Start from scratch',
  description: 'Build your own system from one service and its clients.',
  params: { spec: `${spec}    # Replicas start and stop as they do in Kubernetes.\n${timing.join('')}` },
}
