import type { CodingTask } from '../../../course/model/coding-task.ts'
import reference from '../design/reference.ts?raw'
import type { ReleaseWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { rules, system } from './coding-rules.ts'

const skeleton = `export interface Config {
  /**
   * The number of pods that the service should have, at least 3.
   * Outside a release it can change, and the next two with it.
   */
  replicas: number
  /** Never start a pod if both versions would have more. */
  maxPods: number
  /** Never stop a ready pod if fewer would stay ready. */
  minReady: number
  /** A higher error rate is a bad release. 0.05 is 5%. */
  errorLimit: number
  /** Milliseconds to wait for a pod to become ready. */
  progressDeadline: number
}

/** The pods of one version. */
interface Pods {
  /** Starting or ready. Only you replace a lost pod. */
  pods: number
  /** Ready pods share about 100 requests/s equally. */
  ready: number
  /** These three count only the last second. */
  requests: number
  errors: number
  /** Crashes of the program. It restarts by itself. */
  restarts: number
}

interface Cluster {
  stable: Pods
  /** The new version. */
  canary: Pods
  /** When the release began, while one is in progress. */
  releasedAt?: number
}

interface Changes {
  /**
   * Pods to start (positive) or stop (negative). Starting
   * takes about 5 s. Stopping is immediate, and takes the
   * pods that are not ready first.
   */
  stable?: number
  canary?: number
  /** Ends the release. You must still move the pods back. */
  abort?: boolean
}

export class DeploymentController {
  constructor(private readonly config: Config) {}

  /**
   * Called every second. now is in milliseconds.
   * A release is complete when the canary has all replicas
   * ready and no stable pod is left. From the next call on,
   * its pods are the stable ones.
   */
  reconcile(cluster: Cluster, now: number): Changes {
    return { stable: 0, canary: 0 }
  }
}
`

export const codingTask: CodingTask<typeof params, ReleaseWorld> = {
  kind: 'code',
  key: 'code',
  difficulty: 'hard',
  title: 'Deployment controller',
  problem:
    'Write a **deployment controller**. Every second it observes the stable version and the canary (the new ' +
    'one), and starts or stops pods. **maxPods** and **minReady** apply in every rule, also during a rollback.',
  starter: { design: skeleton },
  scenario: {
    keepActs: false,
    set: { ...system, newErrors: 0.2 },
    acts: [
      { at: 3000, do: 'kill', with: { pods: 2, version: 1 } },
      { at: 15_000, do: 'release' },
      { at: 70_000, do: 'fixVersion' },
      { at: 75_000, do: 'release' },
    ],
  },
  requirements: rules,
  hints: [
    'Decide how many pods each version should have, and return the difference from what you observe. That also ' +
      'replaces lost pods.',
    'Stop only as many ready pods as exceed minReady, and start only as many as fit under maxPods. A rollback ' +
      'is the same move in the other direction.',
    'One second has too few requests to judge. Add up the canary’s requests and errors of the last 15 s, wait for ' +
      'about 150 requests, and start again when releasedAt changes.',
    'Remember when a canary pod last became ready, or none was starting. Abort if that is longer ago than ' +
      'progressDeadline, or if the canary restarts.',
  ],
  hintsFor: { replicas: [1], release: [2], rollback: [2, 3], noise: [3], readiness: [4], crashes: [1, 4], again: [3] },
  reference: { design: reference },
  explanation:
    'It computes every change from the observed pods, so lost pods need no special case, and one function ' +
    'serves both rollout and rollback. The canary doubles after each observed step. Only recent errors count, against ' +
    'at least 150 requests, and the deadline counts from the latest progress.',
  screen: { metrics: ['hurt', 'extraPods'], chart: 'pods' },
  speed: 10,
}
