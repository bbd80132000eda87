import type { Finding, Weakness } from '../../../contract/system/weakness.ts'

export interface Kind extends Partial<Pick<Weakness<Finding>, 'prevalence' | 'settings'>> {
  readonly shownBy: Weakness<Finding>['shownBy']
  /** What its parts are called when they are counted. Default: services. */
  readonly noun?: string
  /**
   * `{parts}` stands for their name or number, and `{has|have}` for a verb in the singular or plural. `{timeout}` is
   * that of its calls. Without a title,
   * the diagnosis of the worst fault gives one.
   */
  readonly title?: string
  /** The title if the weakness itself is a guess. */
  readonly assumedTitle?: string
}

const declared = {
  'single-replica': {
    shownBy: 'setting',
    title: '{parts} {has|have} one replica',
    assumedTitle: '{parts} may have only one replica',
  },
  'single-store': {
    shownBy: 'setting',
    noun: 'data stores',
    title: '{parts} {runs|each run} as a single instance',
    assumedTitle: '{parts} may run as a single instance',
  },
  'no-readiness-probe': {
    shownBy: 'setting',
    title: '{parts} {has|have} no readiness probe',
    assumedTitle: '{parts} may be unavailable during a release',
  },
  'release-downtime': {
    shownBy: 'setting',
    title: 'A release of {parts} stops every replica first',
    assumedTitle: 'A release of {parts} may stop every replica first',
  },
  'no-pre-stop': {
    shownBy: 'setting',
    title: '{parts} {stops|stop} while callers still send requests',
    assumedTitle: '{parts} may stop while callers still send requests',
  },
  'no-retry': {
    shownBy: 'setting',
    title: 'Errors of {parts} are not retried',
    assumedTitle: 'No retries are known for calls to {parts}',
    prevalence: 'common',
  },
  'no-timeout': {
    shownBy: 'hang',
    noun: 'calls',
    title: '{parts} {has|have} no timeout',
    assumedTitle: 'No timeout is known for {parts}',
  },
  'long-timeout': {
    shownBy: 'hang',
    noun: 'calls',
    title: '{parts} {times|time} out only after {timeout}',
    assumedTitle: '{parts} may time out only after {timeout}',
  },
  'deep-probe': {
    shownBy: 'amplifier',
    title: 'The probes of {parts} check dependencies',
    assumedTitle: 'The probes of {parts} may check dependencies',
    settings: ['checkDependencies'],
  },
  'liveness-probe': {
    shownBy: 'amplifier',
    title: 'Liveness probes restart {parts} when busy or starting',
    assumedTitle: 'Liveness probes may restart {parts} when busy or starting',
    settings: ['separatePort', 'startupProbe'],
  },
  memory: {
    shownBy: 'amplifier',
    title: '{parts} {runs|run} out of memory when requests pile up',
    assumedTitle: '{parts} may run out of memory when requests pile up',
    settings: ['queue', 'workers'],
  },
  'retry-storm': {
    shownBy: 'amplifier',
    title: 'Retries multiply the calls after a fault of {parts}, and the system does not recover',
    assumedTitle: 'Retries may multiply the calls after a fault of {parts}, and the system may not recover',
    settings: ['budget', 'loadShedding', 'retry'],
  },
  release: { shownBy: 'diagnosis', settings: ['terminationGracePeriod', 'startupProbe', 'rollingUpdate'] },
  'cold-cache': { shownBy: 'diagnosis', settings: ['coalesce', 'loadShedding', 'queue'] },
  overload: { shownBy: 'diagnosis', settings: ['replicas', 'workers', 'loadShedding'] },
  slowdown: { shownBy: 'diagnosis', settings: ['replicas', 'workers', 'loadShedding'] },
  'stuck-replica': {
    shownBy: 'diagnosis',
    title: 'One stuck replica of {parts} loses work',
    assumedTitle: 'One stuck replica of {parts} may lose work',
    prevalence: 'common',
    settings: ['balancer', 'outlierDetection'],
  },
  failover: {
    shownBy: 'diagnosis',
    title: 'The crash of one replica of {parts} loses work',
    assumedTitle: 'The crash of one replica of {parts} may lose work',
    prevalence: 'common',
    settings: ['retry', 'replicas'],
  },
  dependency: {
    shownBy: 'diagnosis',
    title: 'Work is lost while {parts} {is|are} unreachable or failing',
    assumedTitle: 'Work may be lost while {parts} {is|are} unreachable or failing',
    prevalence: 'inherent',
  },
  'bad-release': {
    shownBy: 'diagnosis',
    title: 'A bad release of {parts} loses work until it is rolled back',
    assumedTitle: 'A bad release of {parts} may lose work until it is rolled back',
    prevalence: 'inherent',
  },
} satisfies Record<string, Kind>

export type KindName = keyof typeof declared

/** The keys appear in the CLI's JSON and in the API. */
export const kinds: Readonly<Record<KindName, Kind>> = declared
