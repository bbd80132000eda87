import { groupBy } from './dependencies.ts'
import type { BrokerClient, ImportedBroker, ImportedCall } from './graph.ts'
import type { WorkloadRole } from './roles.ts'

/** An environment variable or a command line. */
export interface Setting {
  readonly key: string
  readonly text: string
  /** The arguments of a command line that is written as a list. */
  readonly words?: readonly string[] | undefined
}

interface ConfiguredWorkload {
  readonly name: string
  readonly role: WorkloadRole
  readonly configuration: readonly Setting[]
}

const CONSUMER_NAME = /(?:consumer|worker|subscriber|listener|processor|event-?handler)s?(?:[-_]|$)/i
const PUBLISHER_NAME = /(?:producer|publisher)s?(?:[-_]|$)/i
const CONSUMER_KEY =
  /CONSUME|SUBSCRI(?:BE|PTION_NAME)|KAFKA.*GROUP|QUEUE.?GROUP|PREFETCH|(?:INPUT|SOURCE).?(?:TOPIC|QUEUE)/i
const PUBLISHER_KEY = /PRODUCER|PUBLISH|(?:OUTPUT|SINK|TARGET).?(?:TOPIC|QUEUE)/i
const CONSUMER_COMMAND = /(?:^|[ /:-])(?:consumer?|worker)(?:\.\w+)?(?: |$)|--consumer-group/
const PUBLISHER_COMMAND = /(?:^|[ /:-])(?:producer|publisher)(?:\.\w+)?(?: |$)/
const TOPIC_KEY = /(?:TOPIC|QUEUE|SUBJECT)S?(?:.?NAME)?$/i
const COMMANDS = ['command', 'args', 'entrypoint']
const MAX_COMMAND_LENGTH = 5000

export const commandLineOf = (configuration: readonly Setting[]): string =>
  configuration.flatMap(({ key, text }) => (COMMANDS.includes(key) ? text.slice(0, MAX_COMMAND_LENGTH) : [])).join(' ')

/**
 * Whether a setting can indicate a producer or consumer. This excludes other services' addresses, such as
 * `CONSUMER_SERVICE_URL`, as well as credentials and disabled flags.
 */
const isEvidence = ({ key, text }: Setting): boolean =>
  !/SERVICE|SECRET|CONSUMER_KEY|PUBLISHABLE/i.test(key) && !/^(?:|false|0|no|off)$|^https?:/i.test(text)

/**
 * Infers whether a workload publishes or consumes messages. Its name is ignored if other services call it, because a
 * service named `payment-processor` may well be a publisher.
 */
function toClient(
  { configuration, name }: ConfiguredWorkload,
  distinctive: readonly Setting[],
  isCalled: boolean,
): BrokerClient {
  const shows = (keys: RegExp, command: RegExp): boolean =>
    distinctive.some(({ key, text }) =>
      COMMANDS.includes(key) ? command.test(text.slice(0, 1000)) : keys.test(key.slice(0, 200)),
    )
  const topicsExcept = (other: RegExp): readonly string[] =>
    configuration
      .filter(({ key }) => TOPIC_KEY.test(key) && !other.test(key.slice(0, 200)))
      .flatMap(({ text }) => text.slice(0, 1000).match(/[^\s,]+/g) ?? [])
  return {
    name,
    publishes: (!isCalled && PUBLISHER_NAME.test(name)) || shows(PUBLISHER_KEY, PUBLISHER_COMMAND),
    consumes: (!isCalled && CONSUMER_NAME.test(name)) || shows(CONSUMER_KEY, CONSUMER_COMMAND),
    outputs: topicsExcept(CONSUMER_KEY),
    inputs: topicsExcept(PUBLISHER_KEY),
  }
}

/** Classifies a broker's clients as publishers or consumers. Settings that all of them share are ignored. */
function describeClients(
  workloads: readonly ConfiguredWorkload[],
  calls: readonly ImportedCall[],
): readonly BrokerClient[] {
  const idOf = ({ key, text }: Setting): string => `${key}=${text.slice(0, 1000)}`
  const all = workloads.map(({ configuration }) => new Set(configuration.map(idOf)))
  const isShared = (setting: Setting): boolean => all.length > 1 && all.every((own) => own.has(idOf(setting)))
  const clients = workloads.map((workload) =>
    toClient(
      workload,
      workload.configuration.filter((setting) => isEvidence(setting) && !isShared(setting)),
      calls.some(({ isOffered, to }) => !isOffered && to === workload.name),
    ),
  )
  const unknown = clients.filter(({ consumes, publishes }) => !consumes && !publishes)
  if (unknown.length !== 1 || clients.length === 1) return clients
  // A broker needs a publisher and a consumer, so give the one unclassified client whichever role is missing.
  const missing = {
    publishes: !clients.some(({ publishes }) => publishes),
    consumes: !clients.some(({ consumes }) => consumes),
  }
  return clients.map((client) => (client === unknown[0] ? { ...client, ...missing } : client))
}

/** Finds the message brokers and their clients. Brokers with the same clients are the nodes of one cluster. */
export function findBrokers(
  workloads: readonly ConfiguredWorkload[],
  calls: readonly ImportedCall[],
): readonly ImportedBroker[] {
  const used = workloads
    .filter(({ role }) => role === 'broker')
    .map(({ name }) => {
      const callers = new Set(calls.filter(({ to }) => to === name).map(({ from }) => from))
      return { name, clients: workloads.filter((workload) => callers.has(workload.name)) }
    })
    .filter(({ clients }) => clients.length > 0)
  return groupBy(used, ({ clients }) => clients.map(({ name }) => name).join()).map((nodes) => ({
    nodes: nodes.map(({ name }) => name),
    clients: describeClients(nodes[0]!.clients, calls),
  }))
}
