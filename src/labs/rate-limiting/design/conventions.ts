import type { Conventions, FlowCondition, FlowStep, InformalArrow } from '../../../design/conventions.ts'
import { anyOf, dropDenied } from '../../../design/plain-words.ts'
import { readWords, type Words } from '../../../design/words.ts'

const EXHAUSTED = anyOf(
  /exceed|\bover\b|more than|reached|\bhit\b|empty|exhaust|deplet|\bfull\b|too many/,
  /limited|throttled|\bden(?:y|ied)|reject|block|insufficient|\bno tokens?/,
  /not (?:enough|allowed|available)|(?:tokens?|remaining) ?(?:<|=)/,
  /^(?!.*(?:token|remaining)).*>/,
)
const AVAILABLE = /availab|enough|\bhas\b|\bhave\b|within|under|below|allow|\bok\b|\bleft\b|remaining|\bpass|[<>]/

/** Returns a token bucket with the capacity and refill rate that the flowchart's nodes give, or else the sliders'. */
function bucketOf(steps: readonly Words[]): Record<'before' | 'setup', string> {
  const size = steps.find(
    ({ count, duration, text }) => count && !duration && /(?:capacity|max|burst|size)\D*\d/.test(text),
  )
  const rate = steps.find(({ count, period, text }) => count && period && /refill|token/.test(text))
  const capacity = size?.count ?? 'capacity'
  const refill = rate ? `${rate.count} / ${rate.period}` : 'refill'
  return {
    before: `tokens = min(${capacity}, tokens + (now - refilled) * ${refill}), refilled = now`,
    setup: `tokens = ${capacity}`,
  }
}

/** Interprets a test of the quota as a token bucket, or as a fixed window if it mentions a count or a period. */
function condition(words: Words, question: Words, steps: readonly Words[]): FlowCondition | undefined {
  const { count, duration, text } = words
  const subject = `${text} ${question.text}`
  if (
    !/token|bucket|limit|quota|count|^(?:is |request )*allowed|capacity|\brate\b|requests ?[<>]|\d requests|throttl/.test(
      subject,
    )
  )
    return undefined
  if (/(?:auth|jwt|valid|exists?|enabled|config)/.test(text)) return undefined
  // A full leaky bucket has no room for a request. A full token bucket only stops the refill.
  if (/\bfull\b/.test(text) && steps.some((each) => /\btokens?\b/.test(each.text))) return undefined
  const isExhausted = EXHAUSTED.test(text)
  if (!isExhausted && !AVAILABLE.test(text) && !(words === question && /limit|token/.test(text))) return undefined
  const isWindow = !/token|bucket/.test(subject) && (count !== undefined || /count|window|requests/.test(subject))
  const period = duration ?? 'window'
  const quota = isWindow
    ? {
        guard: `used ${isExhausted ? '>=' : '<'} ${count ?? 'limit'}`,
        before: `used = used * (now < windowEnd), windowEnd = max(windowEnd, (now >= windowEnd) * (now + ${period}))`,
        setup: 'windowEnd = 0 s',
      }
    : {
        guard: `tokens ${isExhausted ? '<' : '>='} cost`,
        ...bucketOf(steps),
      }
  return {
    ...quota,
    implies: isExhausted ? ['reject', 'allow'] : ['allow', 'reject'],
    [isExhausted ? 'ifFalse' : 'ifTrue']: isWindow ? 'used += 1' : 'tokens -= cost',
  }
}

/** In a task, a question only tests the bucket. The learner's own steps must refill it and take from it. */
function taskCondition(words: Words, question: Words, steps: readonly Words[]): FlowCondition | undefined {
  const found = condition(words, question, steps)
  return found?.guard.startsWith('tokens')
    ? { guard: found.guard, setup: found.setup!, implies: found.implies! }
    : found
}

const REFILL = /\b(?:refill|replenish|regain|top up)|\b(?:add|update|accrue)\b.*\btokens?\b/
const TAKE = anyOf(
  /\b(?:take|consume|deduct|decrement|decrease|subtract|remove|spend|use)s?\b.*\b(?:tokens?|cost|bucket|1)\b/,
  /^consume$|tokens? (?:taken|consumed|removed|- ?1)/,
)
const ELAPSED = String.raw`(?:\w*elapsed\w*|dt|δt|delta\w*|time\w*)`
const RATE = String.raw`(\w*rate|refill|r|[\d.]+)`
const EARNED = `(?:${ELAPSED}[*×]${RATE}|${RATE}[*×]${ELAPSED})`
/** Such as `tokens += elapsed * rate`, without its spaces and in lower case. The rate and the capacity may be numbers. */
const GAIN = new RegExp(String.raw`^tokens(?:\+=|=(?:min\((?:(\w+),)?)?tokens\+)\(?${EARNED}\)?(?:,(\w+))?\)?(?:$|<br)`)

function step(label: string, steps: readonly Words[], written: readonly string[]): FlowStep | undefined {
  const { count, period, text } = readWords(label)
  const stated = dropDenied(text)
  const has = (pattern: RegExp): boolean => written.some((action) => pattern.test(action))
  const formula = GAIN.exec(label.toLowerCase().replace(/[\s"]|math\./g, ''))
  if (formula) {
    const [, sizeFirst, rateLast, rateFirst, sizeLast] = formula
    const numbers = [`capacity ${sizeFirst ?? sizeLast}`, `refill ${rateLast ?? rateFirst} per second`]
    const { before, setup } = bucketOf([...numbers.map((each) => readWords(each)), ...steps])
    // A fraction is no count of tokens, and must not run as the slider's rate.
    return /\./.test(numbers.join()) ? undefined : { actions: before, setup, isContinuous: true }
  }
  if (/=|reject|\bden[iy]|\bwait/.test(stated)) return undefined
  const { before, setup } = bucketOf(steps)
  if (TAKE.test(stated))
    return has(/^tokens ?(?:-|= ?tokens ?-)/) ? undefined : { actions: `tokens -= ${count ?? 'cost'}`, setup }
  const isOtherAmount =
    stated !== text ||
    /\bfull\b|(?<!up )to capacity|unlimited|uncapped/.test(text) ||
    (count && !period && !/cap|max/.test(text))
  return REFILL.test(text) && !isOtherAmount && !has(/^tokens.*\+/)
    ? { actions: before, setup, isContinuous: true }
    : undefined
}

function transition({ from, isLoop, to, words }: InformalArrow): readonly string[] | undefined {
  const { count, duration, isTimer, text } = words
  const isRenewal = isTimer || /window|reset|refill|replenish/.test(text)
  if (isLoop)
    return from !== 'Limited' && /window (?:reset|end|expir|elaps|roll)/.test(text)
      ? [`after ${duration ?? 'window'}`]
      : []
  if (to === 'Limited' && (text === '' || EXHAUSTED.test(text)))
    return duration ? undefined : [`request [requests > ${count ?? 'limit'}] / reject`]
  if (duration || isRenewal || (from === 'Limited' && text === ''))
    return [`after ${duration ?? (/refill|token/.test(text) ? '(cost / refill)' : 'window')}`]
  return /^(?:new |incoming |first )?request(?: arrives| received)?$/.test(text) ? ['request'] : undefined
}

/** How people draw rate limiters. */
export const conventions: Conventions = {
  states: {
    Limited: {
      names: /^(?:bucket )?empty$|blocked|(?<!not |un)limited|throttl|exhausted|reject|denied/,
      rule: 'request / reject',
    },
  },
  transition,
  condition,
  inTask: { condition: taskCondition, step },
  decisions: {
    reject:
      /reject|refuse|\bden(?:y|ied)|\b429|too many|\bdrop|block|throttl|limited|exceeded|discard|\bwait|delay|retry after/,
    allow: anyOf(
      /allow|accept|forward|process|proceed|consume|\bpass\b|execute|\b200|\bserved?\b/,
      /\bhandler?\b(?<!error handler)|continue|(?:take|deduct|decrement|remove) /,
    ),
  },
}
