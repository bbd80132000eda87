import { searchBreadthFirst } from '../../../base/graph.ts'
import { formatCount } from '../../../base/units.ts'
import { formatList } from '../../../base/word-list.ts'
import type { Outline } from '../../../contract/system/weakness.ts'
import type { Guess } from '../../format/guesses.ts'
import { inferKinds } from '../../format/kinds.ts'
import type { Plan, ServicePlan } from '../../model/plan.ts'
import { ratesOf } from '../../model/run-length.ts'
import { plainTitle } from '../../model/titles.ts'

const MAX_OWNERS = 8

const callGuesses: Readonly<Record<string, (calls: string) => string>> = {
  optional: (calls) => `whether a request can succeed without ${calls}`,
  probability: (calls) => `the existence and frequency of ${calls}`,
  timeout: (calls) => `the timeout of ${calls}`,
  weight: (calls) => `the share of routed traffic of ${calls}`,
}

/** Names the services that have these guesses. It is empty for the guesses of anything else. */
function describeOwners({ services }: Plan, guesses: readonly Guess[]): string {
  const owners = services.filter(({ name }) => guesses.some(({ owner }) => owner === name))
  if (owners.length === 0) return ''
  const isAll = owners.length > 1 && owners.length === services.length
  return ` of ${isAll ? 'every service' : formatList(owners.map(plainTitle), MAX_OWNERS)}`
}

export const listUnusedLimits = (services: readonly ServicePlan[]): readonly string[] =>
  services.flatMap((service) =>
    service.spec.unusedLimits ? `${plainTitle(service)} (${service.spec.unusedLimits})` : [],
  )

function summarizeGuesses(plan: Plan, guesses: readonly Guess[]): readonly string[] {
  return [...new Set(guesses.map(({ name }) => name))].map((name) => {
    const own = guesses.filter((guess) => guess.name === name)
    const { field, text } = own[0]!
    const value = own.every((guess) => guess.text === text) ? ` (${text}${name === 'rate' ? '/s' : ''})` : ''
    const label = field.label.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase())
    if (own[0]!.scope === 'traffic' && name === 'rate') return `the entry points and their ${label}${value}`
    return callGuesses[name]?.(formatCount(own.length, 'calls')) ?? `${label}${describeOwners(plan, own)}${value}`
  })
}

/** Lists the operations that get work while a failover lasts, such as those of a backup. */
function listStandbys({ edges, operations }: Plan, rates: readonly number[]): readonly number[] {
  const starts = edges.flatMap(({ failsOver, fromOperation, operation }) =>
    failsOver && rates[fromOperation]! > 0 ? operation : [],
  )
  return [...searchBreadthFirst(starts, (index) => operations[index]!.edges.map((edge) => edges[edge]!.operation))]
}

export function createOutline(plan: Plan, guesses: readonly Guess[]): Outline {
  const { edges, operations, queues, services, spec } = plan
  const guessed = new Set(guesses.map(({ key }) => key))
  const kinds = inferKinds(spec)
  const clients = spec.traffic.length > 0 ? [{ title: 'Clients', kind: 'clients' } as const] : []
  const link = (from: number, to: number, isAssumed = false) => ({
    from: clients.length + from,
    to: clients.length + to,
    isAssumed,
  })
  const links = [
    ...edges.map(({ from, key, to }) =>
      link(
        from,
        to,
        ['probability', 'weight', 'rate'].some((name) => guessed.has(`${key}.${name}`)),
      ),
    ),
    ...operations.flatMap(({ publishes, service }) => publishes.map((queue) => link(service, services.length + queue))),
    ...queues.map(({ consumer, index }) => link(services.length + index, consumer)),
  ]
  const rates = ratesOf(plan).operations
  const standbys = listStandbys(plan, rates)
  return {
    title: spec.title,
    nodes: [
      ...clients,
      ...services.map(({ index, name, spec: { autoscaler, replicas }, title }) => ({
        title,
        kind: kinds[index]!,
        ...(!autoscaler && !guessed.has(`${name}.replicas`) && { replicas }),
      })),
      ...queues.map(({ title }) => ({ title, kind: 'queue' as const })),
    ],
    links: [...new Map(links.map((each) => [`${each.from} ${each.to}`, each])).values()],
    unreached: services.flatMap((service) =>
      service.operations.some((index) => rates[index]! > 0 || standbys.includes(index)) ? [] : service.title,
    ),
    guesses: summarizeGuesses(plan, guesses),
    unusedLimits: listUnusedLimits(services),
  }
}
