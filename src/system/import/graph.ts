import type { Millis } from '../../base/units.ts'
import type { Platform } from '../format/types.ts'
import type { Settings } from './topology.ts'
import type { RequestStatistics } from './trace-evidence.ts'

/** The settings of a service that get an example value, marked as guessed, unless some source gives them. */
export type GuessKey = 'replicas' | 'workers' | 'queue' | 'serviceTime' | 'cpuTime' | 'cores' | 'startupTime'

/** A named kind of request of a service. */
export interface ImportedOperation {
  /** A valid key, unique in its service. */
  readonly name: string
  readonly label?: string
  /** Keys of an operation other than its calls: `serviceTime`, `distribution`, `variation`, `errorRate`, `parallel`. */
  readonly settings: Settings
}

/** What a source suggests about workers that it does not state. */
export interface GuessedWorkers {
  /** The guess, such as the server's default. */
  readonly count?: number | undefined
  /** The service's `workersNote`. */
  readonly note: string
}

export interface ImportedService {
  /** A valid name, unique among the services and queues of its graph. */
  readonly name: string
  readonly label?: string
  /** Other names by which a merge finds it in another source or in the current system. */
  readonly aliases: readonly string[]
  /** What the source states or measures. */
  readonly settings: Settings
  /** The keys of `settings` that the source leaves at a default. They replace only a guess. */
  readonly defaulted?: readonly string[]
  /** What the source does not give. A key that is also in `settings` is not guessed. */
  readonly placeholders: readonly GuessKey[]
  readonly guessedWorkers?: GuessedWorkers | undefined
  readonly operations?: readonly ImportedOperation[]
}

/** The default operation of the service `from`, or one of its named operations. */
export interface Caller {
  readonly from: string
  readonly fromOperation?: string
}

export interface ImportedCall extends Caller {
  readonly to: string
  /** The called operation, unless it is the default one. */
  readonly operation?: string
  /** Where it comes from, to start a notice: "Line 4". */
  readonly origin: string
  /** Keys of a call, such as `probability`, `repeat`, `timeout`, `retry` and `optional`. */
  readonly settings: Settings
  readonly comment: string
  /** Makes it an entry of the caller's `route`. `guessed` stands for an equal share that the user must confirm. */
  readonly weight?: number | 'guessed'
  /** The value of a guessed weight, if the entry has only a part of an equal share. */
  readonly guessedWeight?: number
  /**
   * Marks a call that is inferred instead of declared. If another source already gives the caller's calls, it is only
   * offered in the preview. Otherwise it is added.
   */
  readonly isAssumed?: true
  /** Marks a proxy's call to its backend, which is known to be required. */
  readonly isProxied?: true
  /** Marks a worker's call to the broker of its jobs, which every job requires. */
  readonly isOwnBroker?: true
  /** Marks a call that was observed in traces, which also give its frequency. */
  readonly isMeasured?: true
  /** Weak evidence. The preview offers it, and it is added only if the user accepts it. */
  readonly isOffered?: true
}

export interface ImportedQueue {
  /** A valid name, unique among the services and queues of its graph. */
  readonly name: string
  readonly label?: string
  /** A queue has one consumer, so a topic with several is one queue for each. */
  readonly consumer: string
  readonly operation?: string
  readonly publishers: readonly Caller[]
  /** Keys of a queue, such as `rate`. One without publishers or a `rate` gets a guessed rate. */
  readonly settings: Settings
}

/** A service that connects to a message broker. If it neither publishes nor consumes, its direction is unknown. */
export interface BrokerClient {
  readonly name: string
  readonly publishes: boolean
  readonly consumes: boolean
  /** The topics that it may publish to, if its settings name any. */
  readonly outputs: readonly string[]
  /** The topics that it may consume from, if its settings name any. */
  readonly inputs: readonly string[]
}

export interface ImportedBroker {
  /** The names of the services that form the broker's cluster. There is at least one. */
  readonly nodes: readonly string[]
  readonly clients: readonly BrokerClient[]
}

/** What traces show of the requests to an entry operation. */
export interface Observed {
  /** Requests per second, corrected for sampling. Absent if the traces are too few to give it. */
  readonly rate?: number
  readonly median: Millis
  readonly p95: Millis
}

/** Traffic about which the source knows more than its destination. */
export interface ImportedTraffic {
  readonly to: string
  readonly operation?: string
  /** Requests per second. Absent means that it is guessed. */
  readonly rate?: number
  /** Other keys of a traffic source, such as `timeout` and `retry`. */
  readonly settings?: Settings
  readonly observed?: Observed
  /** Statistics of the traced requests, against which the imported model is validated. */
  readonly evidence?: RequestStatistics
}

/** What one source says about a system. Every reader returns one, and they merge in any order. */
export interface ImportedGraph {
  readonly title: string
  /** Set if the source states the title. Otherwise the title only names the kind of source. */
  readonly isTitleDeclared?: boolean
  readonly platform?: Platform
  readonly services: readonly ImportedService[]
  /** In the order in which each caller makes them. They may contain cycles and duplicates. */
  readonly calls: readonly ImportedCall[]
  readonly queues?: readonly ImportedQueue[]
  /** Services that become queues once the direction of their clients is known. */
  readonly brokers?: readonly ImportedBroker[]
  /** The services that the source shows to receive traffic. Those without an entry in `traffic` get a guessed rate. */
  readonly entryPoints: readonly string[]
  /** Services that clients cannot reach, so that they are not assumed to be entry points. */
  readonly internal?: readonly string[]
  /** Services that work on jobs. One that no queue feeds gets a queue with a guessed rate. */
  readonly jobWorkers?: readonly string[]
  readonly traffic?: readonly ImportedTraffic[]
  /** Whether words in the names of operations were replaced, because they could be ids. */
  readonly hidesPaths?: boolean
  /** For traces that are too sparse to simulate: the sampling rate, in percent, that would give enough traffic. */
  readonly suggestedSampling?: number
  /** What the user must supply, apart from the guessed values. */
  readonly missing: readonly string[]
  /** Assumptions and approximations. */
  readonly notices: readonly string[]
  /** Parts of the input that have no effect. */
  readonly ignored: readonly string[]
}
