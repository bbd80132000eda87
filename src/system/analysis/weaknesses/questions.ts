import { groupBy } from '../../../base/group-by.ts'
import { formatDuration, formatNumber, pluralize } from '../../../base/units.ts'
import { formatList } from '../../../base/word-list.ts'
import type { Finding, Question, Weakness } from '../../../contract/system/weakness.ts'
import { describeGuess } from '../../format/assumptions.ts'
import { type Guess, listUnstatedAttempts } from '../../format/guesses.ts'
import { inferStores } from '../../format/kinds.ts'
import { serviceName } from '../../mechanisms/names.ts'
import { edgesTo, isCall, tidy } from '../../mechanisms/remedy.ts'
import { operationLatency } from '../../model/expected.ts'
import type { EdgePlan, Plan, ServicePlan } from '../../model/plan.ts'
import { listWorkloads, ratesOf } from '../../model/run-length.ts'
import { plainTitle } from '../../model/titles.ts'
import { describeOutcome, locateFault } from './headline.ts'
import { countStatedWorkers, findGuess, findUsefulTimeout, listSources, mayRetry } from './limits.ts'

const MAX_QUESTIONS = 5
/** Limits on the questions of one kind, and on the calls or guesses that one question names. */
const MAX_OF_KIND = 2
const MAX_NAMED = 3
/** A service with more workers is seldom limited by them. */
const MAX_WORKERS = 200

/** What the questions are derived from. */
export interface Unknowns {
  readonly plan: Plan
  /** The plan with the most favourable plausible values of the guesses. */
  readonly relaxed: Plan
  readonly guesses: readonly Guess[]
  readonly guessesBehind: (finding: Finding) => readonly Guess[]
  /** Those that are no risk, worst first. */
  readonly weaknesses: readonly Weakness<Finding>[]
}

const ask = (kind: Question['kind'], text: string, guesses: readonly Guess[]): Question => ({
  kind,
  text,
  settings: guesses.map(({ id, key, text: guess }) => ({ key, label: id, guess })),
})

const select = ({ guesses }: Unknowns, keys: readonly string[]): readonly Guess[] =>
  [...new Set(keys)].flatMap((key) => findGuess(guesses, key) ?? [])

const listAssumed = ({ weaknesses }: Unknowns, kind: string): readonly Weakness<Finding>[] =>
  weaknesses.filter((weakness) => weakness.kind === kind && weakness.isAssumed)

const rateOf = (plan: Plan, { operations }: ServicePlan): number =>
  operations.reduce((sum, operation) => sum + ratesOf(plan).operations[operation]!, 0)

const isUsed = (plan: Plan, { fromOperation }: EdgePlan): boolean => ratesOf(plan).operations[fromOperation]! > 0

const isProxy = (plan: Plan, { index }: ServicePlan): boolean => plan.operations[index]!.totalWeight > 0

/** Relates the workers of all replicas to the setting, which is per replica. */
const describePerReplica = ({ workers }: ServicePlan, total: number): string =>
  total > workers ? ` (${workers} per replica)` : ''

/** The mean number of workers that the normal load needs, by Little's law. */
const countBusyWorkers = (plan: Plan, { operations }: ServicePlan): number =>
  operations.reduce(
    (sum, index) => sum + (ratesOf(plan).operations[index]! * operationLatency(plan, index).usual) / 1000,
    0,
  )

/** Names work that passes through a caller. Harm to other work may be due to guessed limits that they share. */
function nameStalled(plan: Plan, { from }: EdgePlan, { mostHarmed }: Finding): string {
  const sources = listSources(plan, from)
  const names = listWorkloads(plan).flatMap(({ key, name }) => (sources.includes(key) ? name : []))
  return names.find((name) => name === mostHarmed) ?? names[0] ?? 'its work'
}

/** Asks about the callers whose hung calls did most harm. Those with stated workers come first. */
function askTimeouts(unknowns: Unknowns): readonly Question[] {
  const { guesses, plan } = unknowns
  const hangs = listAssumed(unknowns, 'no-timeout')
    .flatMap(({ findings }) => findings)
    .map((finding) => ({ finding, edge: locateFault(plan, finding.fault).edge! }))
  const workersOf = ({ from }: EdgePlan) => countStatedWorkers(plan.services[from]!, guesses) ?? Infinity
  return [...groupBy(hangs, ({ edge }) => edge.from).values()]
    .toSorted((a, b) => Number(workersOf(a[0]!.edge) > MAX_WORKERS) - Number(workersOf(b[0]!.edge) > MAX_WORKERS))
    .slice(0, MAX_OF_KIND)
    .map((own) => {
      const { edge, finding } = own[0]!
      const edges = own.slice(0, MAX_NAMED).map((hang) => hang.edge)
      const caller = serviceName(plan, edge.from)
      const callees = [...new Set(edges.map(({ to }) => serviceName(plan, to)))]
      const limit = formatDuration(tidy(findUsefulTimeout(plan, edge)))
      const workers = workersOf(edge)
      const each = describePerReplica(plan.services[edge.from]!, workers)
      const held = workers > 1 ? `all ${workers} workers` : 'the only worker'
      const harm =
        workers <= MAX_WORKERS
          ? `can hold ${held} of ${caller}${each}, which then serves nothing`
          : `stalls ${nameStalled(plan, edge, finding)}`
      return ask(
        'timeout',
        `Do calls from ${caller} to ${formatList(callees)} time out in less than ${limit}? ` +
          `If not, a hang there ${harm}.`,
        select(
          unknowns,
          edges.map(({ key }) => `${key}.timeout`),
        ),
      )
    })
}

/** Lists the guesses that decide a service's load: the rates that reach it, and the time that a request holds a worker. */
function findLoadGuesses(unknowns: Unknowns, { edges, index, name, operations }: ServicePlan) {
  const { plan } = unknowns
  const called = edges.map((edge) => plan.edges[edge]!.operation)
  const keys = [name, ...[...operations, ...called].map((operation) => plan.operations[operation]!.key)]
  return {
    rates: select(
      unknowns,
      listSources(plan, index).map((key) => `${key}.rate`),
    ).slice(0, MAX_NAMED),
    times: select(
      unknowns,
      keys.map((key) => `${key}.serviceTime`),
    ).slice(0, MAX_NAMED),
  }
}

/** Asks whether the load exceeds stated workers. The threshold follows from Little's law. */
function askLoad(unknowns: Unknowns, service: ServicePlan, workers: number): Question | undefined {
  const { plan } = unknowns
  const { rates, times } = findLoadGuesses(unknowns, service)
  const isOverloadKnown = countBusyWorkers(unknowns.relaxed, service) > workers
  if (rates.length + times.length === 0 || isOverloadKnown) return undefined
  const name = plainTitle(service)
  const latency = Math.max(...service.operations.map((operation) => operationLatency(plan, operation).usual))
  const calls = service.edges.length > 0 ? ', including its calls' : ''
  const question =
    times.length === 0
      ? `Does ${name} get more than ${formatNumber(tidy((1000 * workers) / latency))} requests/s at peak?`
      : rates.length === 0
        ? `Does a request to ${name} take more than ${formatDuration(tidy((1000 * workers) / rateOf(plan, service)))}${calls}?`
        : `Does the peak rate of ${name}, times the seconds that a request takes, exceed ${workers}?`
  const wait = Math.max(...edgesTo(plan, service).map(({ timeout }) => timeout))
  const waiting = Number.isFinite(wait) ? `, and callers wait for up to ${formatDuration(wait)}` : ''
  const busy =
    workers > 1 ? `all its ${workers} workers${describePerReplica(service, workers)} are` : 'its only worker is'
  return ask('capacity', `${question} If so, ${busy} busy${waiting}.`, [...rates, ...times])
}

function askLoads(unknowns: Unknowns): readonly Question[] {
  const { guesses, plan } = unknowns
  return plan.services
    .map((service) => ({ service, workers: countStatedWorkers(service, guesses) ?? Infinity }))
    .filter(({ service, workers }) => workers <= MAX_WORKERS && rateOf(plan, service) > 0)
    .toSorted((a, b) => a.workers - b.workers)
    .flatMap(({ service, workers }) => askLoad(unknowns, service, workers) ?? [])
    .slice(0, MAX_OF_KIND)
}

/** Asks about a service behind the proxies whose workers are unknown. One that makes calls comes before a static site. */
function askCapacity(unknowns: Unknowns): readonly Question[] {
  const { plan } = unknowns
  const reached = new Set(plan.edges.filter((edge) => !isCall(edge)).map(({ to }) => plan.services[to]!))
  for (const service of reached)
    if (isProxy(plan, service)) for (const edge of service.edges) reached.add(plan.services[plan.edges[edge]!.to]!)
  const [service] = [...reached]
    .toSorted((a, b) => b.edges.length - a.edges.length)
    .concat(plan.queues.map(({ consumer }) => plan.services[consumer]!))
    .filter((own) => !isProxy(plan, own) && findGuess(unknowns.guesses, `${own.name}.workers`))
  if (!service) return []
  const { rates, times } = findLoadGuesses(unknowns, service)
  const more = [...(times[0] ? ['how long does one take'] : []), ...(rates[0] ? ['what is the peak rate'] : [])]
  const question = formatList([`How many requests can ${plainTitle(service)} handle at once`, ...more])
  const settings = [...select(unknowns, [`${service.name}.workers`]), ...times.slice(0, 1), ...rates]
  return [ask('capacity', `${question}? That decides its headroom.`, settings)]
}

/** Asks about the guesses without which a simulated weakness disappeared, unless other questions cover them. */
function askDecisive(unknowns: Unknowns, asked: readonly Question[]): readonly Question[] {
  const isAsked = (key: string): boolean => asked.some(({ settings }) => settings.some((own) => own.key === key))
  return unknowns.weaknesses
    .filter(({ section }) => section === 'risk')
    .flatMap(({ findings: [worst] }) => {
      const behind = unknowns.guessesBehind(worst!).filter(({ name }) => name !== 'queue')
      const open = behind.slice(0, MAX_NAMED)
      if (open.length === 0 || open.some(({ key }) => isAsked(key))) return []
      const clauses = formatList(open.map((guess) => `that ${describeGuess(guess)}`))
      return ask('guess', `Is it true ${clauses}? If so, ${describeOutcome(unknowns.plan, worst!)}.`, open)
    })
    .slice(0, MAX_OF_KIND)
}

/** A lone cache needs no replica if requests can do without it. */
function askCaches(unknowns: Unknowns): readonly Question[] {
  const { plan, weaknesses } = unknowns
  const stores = inferStores(plan.spec)
  const single = weaknesses.flatMap(({ kind, parts }) => (kind === 'single-store' ? parts : []))
  return plan.services
    .filter((service) => stores[service.index] === 'cache' && single.includes(plainTitle(service)))
    .flatMap((service) => {
      const edges = edgesTo(plan, service).filter(
        (edge) => isUsed(plan, edge) && findGuess(unknowns.guesses, `${edge.key}.optional`),
      )
      const callers = [...new Set(edges.map(({ from }) => serviceName(plan, from)))]
      const text =
        `Can ${formatList(callers, MAX_NAMED)} work without ${plainTitle(service)}? ` +
        'If not, requests fail whenever it restarts.'
      return edges.length > 0
        ? ask(
            'cache',
            text,
            select(
              unknowns,
              edges.map(({ key }) => `${key}.optional`),
            ),
          )
        : []
    })
    .slice(0, 1)
}

function askReplicas(unknowns: Unknowns): readonly Question[] {
  const { plan } = unknowns
  const open = listAssumed(unknowns, 'single-replica')
    .flatMap(({ findings }) => findings.map(({ fault }) => plan.services[locateFault(plan, fault).operation!.service]!))
    .filter(({ name }) => findGuess(unknowns.guesses, `${name}.replicas`))
    .slice(0, MAX_NAMED)
  if (open.length === 0) return []
  const text =
    `${pluralize(open.length, 'Does', 'Do')} ${formatList(open.map(plainTitle))} have more than one replica? ` +
    'If not, a crash is an outage.'
  return [
    ask(
      'replicas',
      text,
      select(
        unknowns,
        open.map(({ name }) => `${name}.replicas`),
      ),
    ),
  ]
}

/** Asks about the retries of one caller of the services whose errors did most harm. An application comes before a proxy. */
function askRetries(unknowns: Unknowns): readonly Question[] {
  const { plan } = unknowns
  const open = listAssumed(unknowns, 'no-retry')
    .flatMap(({ findings }) => findings)
    .flatMap(({ fault }) => edgesTo(plan, plan.services[locateFault(plan, fault).operation!.service]!))
    .filter((edge) => isCall(edge) && isUsed(plan, edge) && mayRetry(plan, edge))
  const first = open.find(({ from }) => !isProxy(plan, plan.services[from]!)) ?? open[0]
  if (!first) return []
  const edges = [...new Set(open)].filter(({ from }) => from === first.from).slice(0, MAX_NAMED)
  const callees = [...new Set(edges.map(({ to }) => serviceName(plan, to)))]
  const text =
    `How many attempts does ${serviceName(plan, first.from)} make in calls to ${formatList(callees)}? ` +
    'With one, no error is retried. More can prolong an overload.'
  const attempts = listUnstatedAttempts(plan.spec)
  return [
    ask(
      'retry',
      text,
      edges.flatMap(({ key }) => findGuess(attempts, `${key}.retry.attempts`) ?? []),
    ),
  ]
}

/** Lists the few unknowns that would decide a risk, the most specific first. */
export function listQuestions(unknowns: Unknowns): readonly Question[] {
  const loads = askLoads(unknowns)
  const first = [...loads, ...askTimeouts(unknowns)]
  return [
    ...first,
    ...askDecisive(unknowns, first),
    ...askCaches(unknowns),
    ...(loads.length > 0 ? [] : askCapacity(unknowns)),
    ...askReplicas(unknowns),
    ...askRetries(unknowns),
  ].slice(0, MAX_QUESTIONS)
}
