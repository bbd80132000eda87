import type { Finding, Weakness } from '../../../contract/system/weakness.ts'

export interface Kind extends Partial<Pick<Weakness<Finding>, 'prevalence' | 'settings'>> {
  /** What its parts are called when they are counted. Default: services. */
  readonly noun?: string
  /** `{parts}` stands for their name or number, and `{has|have}` for a verb in the singular or plural. */
  readonly title: string
  /** The title if the weakness itself is a guess. */
  readonly assumedTitle: string
  readonly advice: string
}

const declared = {
  'single-replica': {
    title: '{parts} {has|have} one replica',
    assumedTitle: '{parts} may have only one replica',
    advice: 'Run at least two replicas. A service that holds state needs replication first.',
  },
  'single-store': {
    noun: 'data stores',
    title: '{parts} {runs|run} as a single instance',
    assumedTitle: '{parts} may run as a single instance',
    advice: 'Add a replicated standby with automatic failover. A higher replica count alone does not share the data.',
  },
  'no-timeout': {
    noun: 'calls',
    title: '{parts} {has|have} no timeout',
    assumedTitle: 'No timeout is known for {parts}',
    advice: 'Set timeouts from measured latencies, so that a hung dependency cannot hold its callers’ workers.',
    settings: ['timeout'],
  },
  'no-readiness-probe': {
    title: '{parts} {has|have} no readiness probe',
    assumedTitle: '{parts} may be unavailable during a release',
    advice: 'Send traffic to a new replica only once it is ready, and keep the old one until then.',
  },
  'release-downtime': {
    title: 'A release of {parts} stops every replica first',
    assumedTitle: 'A release of {parts} may stop every replica first',
    advice:
      'Start each new replica before an old one stops, if two versions can run at once. A StatefulSet needs a second replica.',
  },
  'no-pre-stop': {
    title: '{parts} {stops|stop} while callers still send requests',
    assumedTitle: '{parts} may stop while callers still send requests',
    advice: 'Delay the shutdown with a preStop sleep until callers have dropped the endpoint.',
  },
  release: {
    title: 'A healthy release of {parts} loses work or stalls',
    assumedTitle: 'A healthy release of {parts} may lose work or stall',
    advice: 'Allow enough time to start and to drain, and keep the full capacity during the rollout.',
    settings: ['terminationGracePeriod', 'startupProbe', 'rollingUpdate'],
  },
  'deep-probe': {
    title: 'The probes of {parts} check dependencies',
    assumedTitle: 'The probes of {parts} may check dependencies',
    advice: 'Probe only the process itself. A failing dependency fails the probes of all replicas at once.',
    settings: ['checkDependencies'],
  },
  'liveness-probe': {
    title: 'Liveness probes restart {parts} when busy or starting',
    assumedTitle: 'Liveness probes may restart {parts} when busy or starting',
    advice: 'Keep liveness probes independent of the load, and cover the startup with a startup probe.',
    settings: ['separatePort', 'startupProbe'],
  },
  memory: {
    title: '{parts} {runs|run} out of memory when requests pile up',
    assumedTitle: '{parts} may run out of memory when requests pile up',
    advice: 'Limit the requests that a replica holds.',
    settings: ['queue', 'workers'],
  },
  'retry-storm': {
    title: 'Retries keep the system overloaded after a fault of {parts}',
    assumedTitle: 'Retries may keep the system overloaded after a fault of {parts}',
    advice: 'Retry in one layer, with a budget, and shed requests that have waited too long.',
    settings: ['budget', 'loadShedding', 'retry'],
  },
  'cold-cache': {
    title: '{parts} cannot serve the misses of an empty cache',
    assumedTitle: '{parts} may not serve the misses of an empty cache',
    advice: 'Coalesce misses, and limit the load that they put on the origin.',
    settings: ['coalesce', 'loadShedding', 'queue'],
  },
  overload: {
    title: 'More load overwhelms {parts}',
    assumedTitle: 'More load may overwhelm {parts}',
    advice: 'Add capacity there, or limit the load before it arrives.',
    settings: ['replicas', 'workers', 'loadShedding'],
  },
  slowdown: {
    title: 'A slowdown of {parts} loses work',
    assumedTitle: 'A slowdown of {parts} may lose work',
    advice: 'Keep spare capacity, and limit how many requests can wait for a slow service.',
    settings: ['replicas', 'workers', 'loadShedding'],
  },
  'stuck-replica': {
    title: 'One stuck replica of {parts} loses work',
    assumedTitle: 'One stuck replica of {parts} may lose work',
    advice: 'Balance by least connections, or eject a replica that keeps timing out.',
    prevalence: 'common',
    settings: ['balancer', 'outlierDetection'],
  },
  failover: {
    title: 'The crash of one replica of {parts} loses work',
    assumedTitle: 'The crash of one replica of {parts} may lose work',
    advice: 'Retry on another replica, and keep enough capacity to lose one.',
    prevalence: 'common',
    settings: ['retry', 'replicas'],
  },
  'no-retry': {
    title: 'Errors of {parts} are not retried',
    assumedTitle: 'No retries are known for calls to {parts}',
    advice: 'Retry idempotent calls in one layer, with backoff and a budget.',
    prevalence: 'common',
    settings: ['retry'],
  },
  dependency: {
    title: 'Work is lost while {parts} {is|are} unreachable or failing',
    assumedTitle: 'Work may be lost while {parts} {is|are} unreachable or failing',
    advice: 'Add a fallback where a response is useful without the service.',
    prevalence: 'inherent',
  },
  'bad-release': {
    title: 'A bad release of {parts} loses work until it is rolled back',
    assumedTitle: 'A bad release of {parts} may lose work until it is rolled back',
    advice: 'Use a canary with automatic rollback, which the builder does not simulate.',
    prevalence: 'inherent',
  },
} satisfies Record<string, Kind>

export type KindName = keyof typeof declared

/** The keys appear in the CLI's JSON and in the API. */
export const kinds: Readonly<Record<KindName, Kind>> = declared
