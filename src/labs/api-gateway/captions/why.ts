import { formatCount, formatDuration, formatNumber } from '../../../base/units.ts'
import { type Cause, createExplainers, type DecisionEvidence, type WhyContext } from '../../../contract/explanation.ts'
import { blameReasons, type Reason } from '../../../kits/reasons.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { describeLastAttempt, describeThreshold, findRequest } from '../diagrams/step-details.ts'
import type { GatewayRequest } from '../model/request.ts'
import { type GatewayEvent, type GatewayWorld, pooledBackends, SLOW_THRESHOLD } from '../model/world.ts'
import { params } from '../params/index.ts'
import { limit, newTokens } from './causes.ts'
import { idle, slow } from './index.ts'
import { listFloods, listPoolReasons } from './reasons.ts'

type GatewayWhyContext = WhyContext<typeof params, GatewayWorld, GatewayEvent>

const { backend, breaker, gates, tries, users } = partRegistry.parts
const { defineEvent, explainCaption } = createExplainers<typeof params, GatewayWorld, GatewayEvent>()

const blame = (effect: string, reasons: readonly Reason<typeof params>[], { present }: GatewayWhyContext) =>
  blameReasons(effect, reasons, present.params)

/** Blames the backends' faults for slow requests, unless the service time alone makes a request slow. */
function blameSlowness(run: Parameters<typeof listPoolReasons>[0], context: GatewayWhyContext) {
  const work: Reason<typeof params> = {
    clause: 'the work itself takes long',
    blames: [{ setting: 'serviceTime', harmless: params.serviceTime.default }],
  }
  return blame('Requests were slow', run.params.serviceTime > SLOW_THRESHOLD ? [work] : listPoolReasons(run), context)
}

const sharing = { address: 'for each address', user: 'for each user', global: 'for all clients together' }

/** Blames the senders that drained a stage's bucket, and states its limit. A learner's class has none. */
function explainLimit(context: GatewayWhyContext, stage: string | undefined, isShared: boolean) {
  const { after, before } = context.world.limitChains
  const found = [...before.limits, ...after.limits].find(({ name }) => name === stage)
  const rule =
    found &&
    `The ${found.name} limit allowed ${formatNumber(found.rate)} per second ${sharing[found.name]}, ` +
      `with a burst of ${formatNumber(found.burst)}.`
  return { ...blame('The bucket ran empty', listFloods(context, isShared), context), rule }
}

const blameMaxRequests = ({ params: { maxRequests } }: GatewayWhyContext): Cause<typeof params> => ({
  blames: [{ setting: 'maxRequests', harmless: params.maxRequests.max }],
  text: `“${params.maxRequests.label}” was ${formatNumber(maxRequests)}, so pending requests left no room for new ones.`,
})

/** A backend that was ejected for one reason can fail its probes for another. */
function noteNewReason(
  { present, world }: GatewayWhyContext,
  number: number,
): { readonly present: string } | undefined {
  const [earlier, now] = [world, present.world].map((each) => pooledBackends(each)[number - 1])
  if (!now?.lastFailure || now.state === 'used' || now.lastFailure === earlier?.lastFailure) return undefined
  return { present: `The backend is now ejected for another reason: ${listPoolReasons(present, number)[0]!.clause}.` }
}

function toEvidence(title: string, requests: readonly GatewayRequest[]): DecisionEvidence {
  const latest = requests.toSorted((a, b) => a.event - b.event).slice(-3)
  const items = latest.map(({ number: request, status, steps, event }) => {
    const tokens = steps.find(({ result }) => result === 'over')?.numbers[0]
    return { label: `${request}: ${tokens ?? status}`, tone: status === 200 ? 'fine' : 'failed', event } as const
  })
  return { title, items }
}

export const explanations = [
  explainCaption(idle, () => ({ rule: 'A request counts only once the gateway has responded to it.' })),
  explainCaption(slow, (_, context) => ({
    ...blameSlowness(context.present, context),
    rule:
      `A request counts as slow above ${formatDuration(SLOW_THRESHOLD)}, ` +
      (context.present.params.serviceTime > SLOW_THRESHOLD
        ? `and “${params.serviceTime.label}” alone is ${formatDuration(context.present.params.serviceTime)}.`
        : 'including its queueing and retries.'),
  })),
  explainCaption(limit, ({ hadNoBackend, stage }, context) => {
    const { rule, ...rest } = explainLimit(context, stage, stage !== 'user')
    return { ...rest, rule: rule && hadNoBackend ? `${rule} Requests that passed it found no backend left.` : rule }
  }),
  explainCaption(newTokens, ({ isEarly }, context) => {
    const { issuerAhead, keysEvery, skew } = context.params
    const reason: Reason<typeof params> = isEarly
      ? {
          clause: `the issuer’s clock was ${formatDuration(issuerAhead)} ahead`,
          blames: [{ setting: 'issuerAhead', harmless: 0 }],
        }
      : { clause: 'the issuer had changed its signing key', blames: [{ act: 'newKey' }] }
    return {
      ...blame('New tokens got 401', [reason], context),
      rule: isEarly
        ? `The gateway accepted a token only up to ${formatDuration(skew)} before it became valid.`
        : `The gateway fetches keys only every ${formatDuration(keysEvery)}.`,
    }
  }),
  defineEvent([gates.beforeRefused, gates.afterRefused], {
    reasoning({ values }, context) {
      const request = findRequest(context.world, values.request)
      const stage = request?.steps.find(({ result }) => result === 'over')?.gate
      return explainLimit(context, stage, stage !== 'user' || request?.sender !== 'user')
    },
  }),
  defineEvent([gates.overloaded], {
    reasoning({ values }, context) {
      const isCrowded = findRequest(context.world, values.request)?.steps.at(-1)?.result === 'crowded'
      const { causes = [], present } = blame(
        'Requests piled up',
        isCrowded ? listPoolReasons(context) : listFloods(context, true),
        context,
      )
      return {
        causes: isCrowded ? [...causes, blameMaxRequests(context)] : causes,
        present,
        rule: isCrowded
          ? `The gateway held its maximum of ${formatCount(context.params.maxRequests, 'requests')}, ` +
            'and rejected further ones with 503.'
          : `Signature checks of ${formatDuration(context.params.verifyCost)} each had queued for too long, ` +
            'so the gateway rejected requests with 503.',
      }
    },
  }),
  defineEvent([tries.fails, tries.timesOut, tries.givesUp, tries.noBudget, tries.nobody], {
    reasoning({ values }, context) {
      const request = findRequest(context.world, values.request)
      return {
        ...blame('Attempts failed', listPoolReasons(context), context),
        rule: request && `For request ${formatNumber(request.number)}, ${describeLastAttempt(request)}.`,
      }
    },
  }),
  defineEvent([backend.barred, breaker.barred], {
    reasoning: ({ values }, context) => ({
      ...blame('Attempts failed', listPoolReasons(context, values.backend), context),
      rule: `Backend ${values.backend} was ejected after ${describeThreshold(context.params)}.`,
      ...noteNewReason(context, values.backend),
    }),
  }),
  defineEvent([backend.failsTrial, breaker.failsTrial, backend.panics], {
    reasoning: ({ part, values }, context) => ({
      ...blame('Attempts failed', listPoolReasons(context, values.backend), context),
      rule:
        part === backend.panics
          ? `Too few backends were left for the panic threshold, so the ejected backend ${values.backend} got traffic.`
          : `The probe of backend ${values.backend} failed, so it was ejected for another recovery timeout.`,
    }),
  }),
  defineEvent([users.slows], {
    reasoning: (_, context) => blameSlowness(context, context),
  }),
  defineEvent([...Object.values(gates), ...Object.values(tries)], {
    evidence: ({ part }, { world }) =>
      toEvidence(
        'Recent requests on this path, with their status or remaining tokens.',
        Object.values(world.recent).flatMap((requests) => requests.filter(({ edges }) => edges & (1 << part))),
      ),
  }),
  defineEvent([...Object.values(backend), ...Object.values(breaker), ...Object.values(users)], {
    evidence: (_, { world }) => toEvidence('Recent requests that returned 5xx.', world.recent.failed),
  }),
]
