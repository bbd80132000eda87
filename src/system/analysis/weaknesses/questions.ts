import { groupBy } from '../../../base/group-by.ts'
import { formatCount, formatDuration, formatNumber, pluralize } from '../../../base/units.ts'
import { formatList } from '../../../base/word-list.ts'
import type { Finding, Question, Weakness } from '../../../contract/system/weakness.ts'
import { describeGuess } from '../../format/assumptions.ts'
import type { Guess } from '../../format/guesses.ts'
import { inferStores } from '../../format/kinds.ts'
import { serviceName } from '../../mechanisms/names.ts'
import { edgesTo, isCall, tidy } from '../../mechanisms/remedy.ts'
import { operationLatency } from '../../model/expected.ts'
import type { EdgePlan, Plan, ServicePlan } from '../../model/plan.ts'
import { ratesOf } from '../../model/run-length.ts'
import { plainTitle } from '../../model/titles.ts'
import { describeOutcome, locateFault, nameHarmed } from './headline.ts'
import { countStatedWorkers, findGuess, findUsefulTimeout, listSources } from './limits.ts'

const MAX_QUESTIONS = 5
/** Limits on the questions of one kind, and on the calls or guesses that one question names. */
const MAX_OF_KIND = 2
const MAX_NAMED = 3
/** A service with more workers is seldom limited by them. */
const MAX_WORKERS = 200

/** What the questions are derived from. */
export interface Unknowns {
  readonly plan: Plan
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
      const harm =
        workers <= MAX_WORKERS
          ? `can hold ${workers > 1 ? `all ${workers} workers` : 'the only worker'} of ${caller}, which then serves nothing`
          : `stalls ${nameHarmed(plan, finding)}`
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
  if (rates.length + times.length === 0) return undefined
  const name = plainTitle(service)
  const latency = Math.max(...service.operations.map((operation) => operationLatency(plan, operation).usual))
  const question =
    times.length === 0
      ? `Does ${name} get more than ${formatNumber(tidy((1000 * workers) / latency))} requests/s at peak?`
      : rates.length === 0
        ? `Does a request to ${name} take more than ${formatDuration(tidy((1000 * workers) / rateOf(plan, service)))}?`
        : `Does the peak rate of ${name}, times the seconds that a request takes, exceed ${workers}?`
  const wait = Math.max(...edgesTo(plan, service).map(({ timeout }) => timeout))
  const waiting = Number.isFinite(wait) ? `, and callers wait for up to ${formatDuration(wait)}` : ''
  const busy = workers > 1 ? `all its ${workers} workers are` : 'its only worker is'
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

/** Asks about the first service behind the proxies, if its workers are unknown. */
function askCapacity(unknowns: Unknowns): readonly Question[] {
  const { plan } = unknowns
  const isProxy = ({ index }: ServicePlan): boolean => plan.operations[index]!.totalWeight > 0
  const reached = new Set([
    ...plan.edges.filter((edge) => !isCall(edge)).map(({ to }) => to),
    ...plan.queues.map(({ consumer }) => consumer),
  ])
  for (const index of reached) {
    const service = plan.services[index]!
    if (isProxy(service)) for (const edge of service.edges) reached.add(plan.edges[edge]!.to)
    const workers = select(unknowns, [`${service.name}.workers`])
    if (isProxy(service) || workers.length === 0) continue
    const { rates, times } = findLoadGuesses(unknowns, service)
    const more = [...(times[0] ? ['how long does one take'] : []), ...(rates[0] ? ['what is the peak rate'] : [])]
    const question = [`How many requests can ${plainTitle(service)} handle at once`, ...more]
    return [
      ask('capacity', `${formatList(question)}? That decides the headroom.`, [
        ...workers,
        ...times.slice(0, 1),
        ...rates,
      ]),
    ]
  }
  return []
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
      const edges = edgesTo(plan, service).filter(({ key }) => findGuess(unknowns.guesses, `${key}.optional`))
      const callers = [...new Set(edges.map(({ from }) => serviceName(plan, from)))]
      const text =
        `Can ${formatList(callers, MAX_NAMED)} work without ${plainTitle(service)}? ` +
        'If not, requests fail whenever that cache restarts.'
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

/** Retries are a mechanism and not a value, so the answer is an edit of the system. */
const askRetries = (unknowns: Unknowns): readonly Question[] =>
  listAssumed(unknowns, 'no-retry').map(({ parts }) => {
    const callees = parts.length > MAX_NAMED ? formatCount(parts.length, 'services') : formatList(parts)
    const text =
      `Are failed calls to ${callees} retried? ` +
      'If so, add “retry” to them in the system, because retries can prolong an overload.'
    return ask('retry', text, [])
  })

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
