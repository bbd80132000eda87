import { defineLab } from '../../contract/lab.ts'
import { withProject } from '../../design/code/project.ts'
import { acts } from './acts.ts'
import { describeEvent, news, status } from './captions/index.ts'
import { explanations } from './captions/why.ts'
import { charts, metrics } from './charts.ts'
import { project } from './design/code.ts'
import { projectOptions } from './design/index.ts'
import { diagrams, overviewDiagram } from './diagrams/index.ts'
import { partRegistry } from './diagrams/parts.ts'
import { id, number, question, title } from './manifest.ts'
import { model } from './model/index.ts'
import { invariants } from './model/invariants.ts'
import { overdue } from './overdue.ts'
import { params } from './params/index.ts'
import { play } from './play.ts'
import { presets } from './presets.ts'
import { allProbes } from './summaries.ts'
import { tracks } from './tracks.ts'
import { views } from './view/data.ts'
import { warnings } from './warnings.ts'

const lab = defineLab({
  id,
  number,
  title,
  question,
  semantics: 2,
  params,
  acts,
  model,
  partRegistry,
  diagrams,
  views,
  main: 'users',
  probes: allProbes,
  overdue,
  charts,
  tracks,
  metrics,
  layout: {
    mainSettings({ addressRate, gateOrder, longLived }) {
      if (longLived) return ['longLived', 'maxConnectionAge', 'backends', 'balance']
      const limitsFirst = gateOrder === 'twoWalls' || gateOrder === 'nginx'
      if (!limitsFirst) return ['gateOrder', 'userRate', 'tries', 'balance', 'guard']
      // Whom an IP limit harms depends on how many users share the flood's address.
      return ['gateOrder', 'userRate', 'addressRate', addressRate > 0 ? 'officeUsers' : 'balance', 'guard']
    },
    overviewDiagram,
    isScene: true,
    systemHeight: 205,
    statusOnly: ['users'],
    inactive: {
      breaker: { when: ({ guard }) => guard !== 'breaker', set: { guard: 'breaker' } },
      backend: { when: ({ guard }) => guard === 'none' || guard === 'breaker', set: { guard: 'outlier' } },
    },
  },
  play,
  loadAndFaultSliders: ['arrivalRate', 'flaky'],
  sampleInterval: 250,
  status,
  news,
  explanations,
  presets,
  presetHistory: [
    { until: 2, without: () => ({ guard: 'none', tries: 1, addressRate: 0, userRate: 0, globalRate: 0 }) },
  ],
  warnings,
  loadTools: async () => (await import('./tools.ts')).tools,
  loadChallenges: async () => (await import('./course/challenges.ts')).challenges,
  invariants,
  omissions: [
    'TLS, HTTP/2 stream limits, connection pools, session affinity, body buffering and caches.',
    'Opening a connection takes no time. A retry uses a separate connection to another backend, and costs a try. ' +
      'In NGINX, an error on a reused connection, the default since 1.29.7, costs none.',
    'There is one gateway with one route. Multiple gateways would each track limits, load and failures separately.',
    'Tokens are never revoked, and clients do not react to 401 or Retry-After.',
    'Only the first twelve backends can be given a fault.',
    'Health checks are passive: they observe real requests only.',
    'Failed attempts use NGINX status codes. Envoy returns 503 where NGINX returns 502.',
    'A backend’s speed does not depend on its memory or its queue.',
  ],
  describeEvent,
})

/** Authentication, rate limiting, load balancing, passive health checks and retries in front of a backend pool. */
export const apiGateway = withProject(lab, project, projectOptions)
