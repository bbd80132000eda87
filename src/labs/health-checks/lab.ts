import { defineLab } from '../../contract/lab.ts'
import { withDesignSlot } from '../../design/design-slot.ts'
import { acts } from './acts.ts'
import { describeEvent } from './captions/events.ts'
import { news, status } from './captions/index.ts'
import { explanations } from './captions/why.ts'
import { charts, metrics } from './charts.ts'
import { designSlot } from './design/index.ts'
import { diagrams } from './diagrams/index.ts'
import { partRegistry } from './diagrams/parts.ts'
import { id, number, question, title } from './manifest.ts'
import { model } from './model/index.ts'
import { invariants } from './model/invariants.ts'
import { overdue } from './overdue.ts'
import { params } from './params/index.ts'
import { play } from './play.ts'
import { presets } from './presets.ts'
import { SAMPLE_INTERVAL } from './probes.ts'
import { solutions } from './solution/index.ts'
import { allProbes } from './summaries.ts'
import { tracks } from './tracks.ts'
import { views } from './view/data/index.ts'
import { warnings } from './warnings.ts'

const lab = defineLab({
  id,
  number,
  title,
  question,
  semantics: 11,
  params,
  acts,
  model,
  partRegistry,
  diagrams,
  views,
  probes: allProbes,
  overdue,
  charts,
  tracks,
  metrics,
  layout: {
    mainSettings: ({ checkMode }) =>
      checkMode === 'background'
        ? ['readyReads', 'readyFall', 'liveReads', 'liveFall']
        : ['liveTimeout', 'liveFall', 'liveReads', 'readyReads', 'checkMode'],
    exercise: ['flow', 'check', 'dashboard'],
    overviewDiagram: () => 'container',
    systemHeight: 200,
    isScene: true,
  },
  play,
  loadAndFaultSliders: ['arrivalRate', 'hungShare'],
  sampleInterval: SAMPLE_INTERVAL,
  status,
  news,
  explanations,
  presets,
  presetHistory: [
    {
      until: 1,
      presets: {
        play: {
          params: {
            replicas: 2,
            arrivalRate: 4,
            serviceTime: 300,
            capacity: 4,
            patience: 4000,
            sharedThreads: true,
            dbInterval: 2000,
            readyPeriod: 2000,
            readyFall: 2,
            livePeriod: 2000,
            liveFall: 4,
            startTime: 3000,
            backOffFirst: 2000,
            backOffLongest: 8000,
          },
        },
      },
    },
  ],
  warnings,
  loadTools: async () => (await import('./tools.ts')).tools,
  loadChallenges: async () => (await import('./course/challenges.ts')).challenges,
  invariants,
  solutions,
  omissions: [
    'The dashboard always shows the results of background checks, even if probes run their own. A probe that waits ' +
      'for a dependency occupies no request thread.',
    'User requests have no network latency or packet loss. Only probes can be lost.',
    'A probe that shares the request threads and finds none free times out. It waits for the next free one only ' +
      'while a pod catches up after a hang.',
    'Users do not retry, and errors do not affect the arrival rate.',
    'All pods have the same settings. Rollouts of new versions are not modeled.',
    'The orchestrator detects process exits immediately. Node failures are not modeled.',
    'Each dependency processes one call at a time. It fails for all services, or for one that is disconnected from it.',
  ],
  describeEvent,
})

/** Lab on health checks and the routing and restart decisions that depend on them. */
export const healthChecks = withDesignSlot(lab, designSlot)
