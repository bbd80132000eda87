// How people draw an autoscaler as a flowchart.
import type { Cooldown, FlowCondition, StatedLimit } from '../../../design/conventions.ts'
import { anyOf, toPlainWords } from '../../../design/plain-words.ts'
import { readWords, type Words } from '../../../design/words.ts'
import { backlogGuard, loadGuard } from './load-guard.ts'

export const UP = /scal(?:e|ing) ?(?:up|out)\b/
export const DOWN = /scal(?:e|ing) ?(?:down|in)\b/
const INSTANCE = '(?:instance|replica|pod|node|server|vm|worker|container|task|machine|unit)s?'
const ADD_VERBS = '(?:add|double|launch|increase|provision|spin up|start|create)'
const REMOVE_VERBS = '(?:remove|halve|terminate|decrease|reduce|spin down|shut down|stop|delete)'
const FLEET_NOUN = String.raw`(?: \S+){0,3}? (?:${INSTANCE}|capacity|resources)\b`
/** The lab cannot change the size of an instance. */
const NO_RESIZE = '(?!memory|ram|cpu|disk|storage)'

export const decisions = {
  'add addStep': new RegExp(
    String.raw`${UP.source}|\b${ADD_VERBS}(?! to\b)${FLEET_NOUN}|^(?:launch|increase) ${NO_RESIZE}|` +
      String.raw`^add \d|^\+\d+ ${INSTANCE}|upscale|^scale horizontally`,
  ),
  'remove removeStep': new RegExp(
    String.raw`${DOWN.source}|\b${REMOVE_VERBS}(?! from\b)${FLEET_NOUN}|` +
      String.raw`^(?:terminate|decrease) ${NO_RESIZE}|^remove \d|^-\d+ ${INSTANCE}|downs(?:cale|ize)`,
  ),
  hold: /maintain|no (?:change|action|scaling)|do nothing|\bkeep|\bhold|\bskip/,
}

const STATED_CHANGE = /(?:\b(?:add|remove|launch|terminate|by) |(?:^|[ (])[+-] ?)([\d.]+%?)/
const COUNTED_INSTANCES = new RegExp(
  String.raw`(?<!\b(?:to|max|min|maximum|minimum) |[\d.])(\d+)(?: \w+)? ${INSTANCE}\b`,
)
const SINGLE_INSTANCE = new RegExp(String.raw`\b(?:an?|another)(?: \w+)? ${INSTANCE}\b`)

/** Returns the number of instances that a step adds or removes. A step that names a total gets the difference. */
export function amount(label: string, decision: string): string | undefined {
  // Words treat “+1” as a counter's increment, and drop it.
  const text = /\+ ?1\b/.test(label) ? toPlainWords(label) : readWords(label).text.replace(' percent', '%')
  if (/\b(?:double|halve)\b/.test(text)) return `${decision === 'add' ? 100 : 50}% * instances`
  const [, change] = STATED_CHANGE.exec(text) ?? []
  if (change) return change.endsWith('%') ? `${change} * instances` : change
  const [, from, to] = /(?:(\d+) |(?<!\b(?:add|launch|remove) up) )to (\d+)\b(?!%)/.exec(text) ?? []
  if (from) return `${Math.abs(Number(to) - Number(from))}`
  if (to) return decision === 'add' ? `${to} - instances` : `instances - ${to}`
  return COUNTED_INSTANCES.exec(text)?.[1] ?? (SINGLE_INSTANCE.test(text) ? '1' : undefined)
}

/** The default of `maxInstances`. Every lab loads these conventions, so they import no lab's parameters. */
const USUAL_MAX_INSTANCES = 20
const STATED_LIMIT = new RegExp(
  String.raw`(?<!\d )\bmin(?:imum)?(?: ${INSTANCE})?[ ,=]+(\d+)|\bmax(?:imum)?(?: ${INSTANCE})?[ ,=]+(\d+)`,
  'g',
)

/**
 * Returns the limits of the fleet in “Max pods: 8” or “Min 2, max 10”. Beside an action or a time, a limit may be that
 * of one step. A maximum above the lab's own would not be reached.
 */
export function limits(label: string): readonly StatedLimit[] {
  const { duration, namedPeriod, percent, text } = readWords(label)
  if (duration || namedPeriod || percent || Object.values(decisions).some((words) => words.test(text))) return []
  const matches = [...text.matchAll(STATED_LIMIT)]
  const namesFleet = new RegExp(String.raw`\b${INSTANCE}\b|scal`).test(text) || /^min\D*\d+\W+max\D*\d+$/.test(text)
  if (!namesFleet || /\b(?:per|step|at once|cpu|mem\w*|surge|unavailable|req\w*|conn\w*|retr\w*)\b/.test(text))
    return []
  return matches.flatMap(([, min, max]) => {
    if (min) return { decision: 'remove', room: `instances - ${min}` }
    return Number(max) > USUAL_MAX_INSTANCES ? [] : { decision: 'add', room: `${max} - instances` }
  })
}

/** Interprets a step such as “Cooldown” or “Wait 5 minutes” after a scaling action. */
export function pause({ duration, text }: Words): Cooldown | undefined {
  if (!/cool|stabiliz/.test(text) && !(duration && /\b(?:wait|sleep)/.test(text))) return undefined
  return { passes: 'now >= cooldownEnd', starts: `cooldownEnd = now + ${duration ?? 'cooldownUp'}` }
}

/** Interprets “In cooldown?”. Its duration is in the question or in a step such as “Start cooldown, 3 minutes”. */
function testCooldown(question: Words, steps: readonly Words[]): FlowCondition {
  const { duration = 'cooldownUp' } =
    [question, ...steps].find(({ text, duration }) => duration && /cool/.test(text)) ?? {}
  const passes = 'now >= cooldownEnd'
  return {
    guard: /\b(?:elapsed|expired|over|passed|ended|finished|done|completed?|not|no|outside|ok)\b/.test(question.text)
      ? passes
      : 'now < cooldownEnd',
    // A decision must not see the cooldown that it starts, so that takes effect at the next evaluation.
    before: 'cooldownEnd = nextCooldownEnd',
    performs: /cool|\b(?:start|set|reset|restart|record|update|save)\b.*\btime(?:r|stamp)?\b/,
    settings: { 'the cooldown': duration },
    cooldown: { passes, starts: `nextCooldownEnd = now + ${duration}` },
  }
}

const FLEET_SIZE_WORDS = new RegExp(String.raw`\b(?:${INSTANCE}|current|count|size|capacity|at|reached|below|above)\b`)
const AT_LIMIT = anyOf(/\bat\b|reached|\bhit\b|already/, /^[^<>]*=/)

/** Interprets a test of the fleet's size, such as “At max replicas?” or “Pods > 2?”. */
function testSize({ comparison, count, text }: Words): string | undefined {
  if (text.startsWith('can ') && (UP.test(text) || DOWN.test(text)))
    return UP.test(text) ? 'instances < maxInstances' : 'instances > minInstances'
  const limit = /\bmax/.test(text) ? 'max' : /\bmin/.test(text) ? 'min' : undefined
  if (!FLEET_SIZE_WORDS.test(text) || /cpu|mem|load|util|pending|desired|%|\bmax.*\bmin|\bmin.*\bmax/.test(text))
    return undefined
  const bound = count ?? (limit && `${limit}Instances`)
  const isFleet = limit !== undefined || new RegExp(`^(?:current )?${INSTANCE}(?: count)? ?[<>]`).test(text)
  const reached = limit === 'max' ? '>=' : '<='
  const sign = comparison ?? (/\babove|more than/.test(text) ? '>' : AT_LIMIT.test(text) ? reached : undefined)
  return isFleet && bound && sign ? `instances ${sign} ${bound}` : undefined
}

/** Interprets a test of the request rate. */
function testRate({ comparison, count, text }: Words): string | undefined {
  if (!comparison || !count) return undefined
  if (/\brpm\b|\breq\w*\b.*\bin 1 min/.test(text)) return `requests ${comparison} ${count} * (1 s / 1 min)`
  return /\b[rq]ps\b|\breq\w*\b.*\bin 1 s(?:ec\w*)?\b/.test(text) ? `requests ${comparison} ${count}` : undefined
}

/** Interprets a test of the load. A comparison of anything else, such as “Breaches >= 2”, is not one. */
function testLoad(words: Words): string | undefined {
  const [, subject = ''] = /^([^<>]*)[<>]/.exec(words.text) ?? []
  const isLoad = /^$|cpu|mem|load|util|usage|metric|traffic|demand|value|avg|average|current|desired/.test(subject)
  return isLoad ? loadGuard(words) : undefined
}

/** Interprets one comparison, or several that are all joined by “or” or all by “and”. */
function testMetrics(label: string): string | undefined {
  const text = label.replace(/,? (or|and),? /g, ' $1 ').replace(/,? &&?,? /g, ' and ')
  const [joint = ''] = / (?:or|and) /.exec(text) ?? []
  const shared = /^cpu ?(?:\/| or | and ) ?mem\w*(.*)/.exec(text)?.[1]
  const parts = shared ? [`cpu${shared}`, `memory${shared}`] : text.split(/ (?:or|and) /)
  if (/ or\b/.test(text) && / and\b/.test(text)) return undefined
  const guards = parts
    .map((part) => readWords(part))
    .map((each) => testRate(each) ?? backlogGuard(each) ?? testSize(each) ?? testLoad(each))
  return guards.includes(undefined) ? undefined : guards.join(joint || ' or ')
}

/** A test of the metrics, the time for which it must hold, and the variable that has the time when it last did not. */
interface MetricsTest {
  readonly guard: string
  readonly duration: string | undefined
  readonly since: string
}

/** Interprets a test of the metrics that may have to last, as in “CPU < 30% for 10 min”. */
export function testLasting(text: string): MetricsTest | undefined {
  const [lasting = ''] = /(?:[ ,(]+(?:for|sustained) |(?<=%)[ ,(]+(?=\d+ ?[sm])).*?(?=,? and\b|$)/.exec(text) ?? []
  const { duration } = readWords(lasting)
  const guard = testMetrics(duration ? text.replace(lasting, '') : text)
  if (guard === undefined) return undefined
  return {
    guard,
    duration,
    since: `${guard.replace(/>=?/g, 'Above').replace(/<=?/g, 'Below').replace(/\W/g, '')}LastFalseAt`,
  }
}

/** Interprets a question or a branch's label. “CPU < 30% for 10 min” must hold at every evaluation of that time. */
export function condition(words: Words, _: Words, steps: readonly Words[]): FlowCondition | undefined {
  const { comparison, text } = words
  if (/cool/.test(text) && !comparison && !/cpu|mem|\bnow\b/.test(text)) return testCooldown(words, steps)
  const { duration, guard, since } = testLasting(text) ?? {}
  if (guard === undefined) return undefined
  if (!duration) return { guard, isEnforced: guard.startsWith('instances') }
  const lasting = { test: guard, duration, guard: `now - ${since} >= ${duration}` }
  return { guard: lasting.guard, lasting, before: `${since} = max(${since}, (not (${guard})) * now)` }
}
