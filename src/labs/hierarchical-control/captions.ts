import { formatCount, formatDuration, formatNumber, type Millis, pluralize } from '../../base/units.ts'
import {
  type CaptionOf,
  type CaptionTone,
  defineCaption,
  defineResponse,
  inPast,
  joinCaptions,
} from '../../contract/caption.ts'
import { type Cause, createExplainers, type Reasoning } from '../../contract/explanation.ts'
import type { Numbers, RunState } from '../../contract/run-state.ts'
import type { LeaseFallback } from '../../engines/leasing-budget.ts'
import { isRecentFailure, withFailureNotice } from '../../kits/failure-notice.ts'
import { partRegistry } from './diagrams/parts.ts'
import { type BudgetEvent, type BudgetWorld, CELL_COUNT, cellArrivalRate, type LossReason } from './model/index.ts'
import type { params } from './params.ts'

type BudgetRunState = RunState<typeof params, BudgetWorld>
type BudgetAccount = Reasoning<typeof params>

const { budget, call, lease, report } = partRegistry.parts
const { defineEvent, explainCaption } = createExplainers<typeof params, BudgetWorld, BudgetEvent>()

/** Rounds a rate for display. A low one keeps a decimal, or a demand could seem to equal the quota that it exceeds. */
export const roundRate = (rate: number): number => (rate < 10 ? Math.round(10 * rate) / 10 : Math.round(rate))
export const perSecond = (rate: number): string => formatNumber(roundRate(rate))

/** `1 request per second` */
export const formatRequestRate = (rate: number): string => `${formatCount(roundRate(rate), 'requests')} per second`

type Load = Numbers<'hotspot' | 'demand'> & { readonly isEven: boolean }

const describeLoad = ({ hotspot, demand, isEven }: Load, verb = 'gets'): string =>
  `${isEven ? 'Each cell' : `Hotspot cell ${hotspot}`} ${verb} **${formatCount(roundRate(demand), 'requests')}/s**.`

const staticQuota = defineCaption(
  'staticQuota',
  ({ fits }) => (fits ? 'fine' : 'caution'),
  (load: Load & { readonly fits: boolean }) =>
    `${describeLoad(load)} ${load.fits ? 'This fits within its static quota.' : 'Its static quota cannot grow.'}`,
)

const central = defineCaption(
  'central',
  'fine',
  (load: Load) => `${describeLoad(load)} The parent checks every request against the budget.`,
)

const unchecked = defineCaption(
  'unchecked',
  'failed',
  (load: Load) => `${describeLoad(load)} Cells reject every request whose check does not reach the parent.`,
)

/** Until a request is rejected, this caption omits the quota, which the parent changes faster than it can be read. */
const leased = inPast(
  defineCaption(
    'leased',
    ({ isShort }) => (isShort ? 'caution' : 'fine'),
    (load: Load & Numbers<'quota'> & Readonly<Record<'isShort' | 'hasRejected', boolean>>) => {
      if (load.hasRejected) return describeLoad(load, 'got')
      return load.isEven ? describeLoad(load) : `${describeLoad(load)} Its leased quota is ${perSecond(load.quota)}.`
    },
  ),
  ({ hasRejected }) => hasRejected,
)

type Expiry = Numbers<'expired'> & { readonly fallback: LeaseFallback }

const FALLBACK_EFFECTS: Readonly<Record<LeaseFallback, string>> = {
  stop: 'fails closed, and rejects every request',
  safe: 'keeps serving, up to its safe capacity',
  goOn: 'keeps serving with its last quota',
}

const describeFallback = ({ expired, fallback }: Expiry): string =>
  expired > 0 ? ` A cell without one ${FALLBACK_EFFECTS[fallback]}.` : ''

const expiryTone = ({ expired, fallback }: Expiry): CaptionTone =>
  expired > 0 && fallback === 'stop' ? 'failed' : 'caution'

const losingReports = defineResponse(
  'losingReports',
  expiryTone,
  (expiry: Expiry) =>
    expiry.expired === 0
      ? 'Reports are **not reaching** the parent.'
      : `Reports did not arrive, so **${expiry.expired} of ${CELL_COUNT} leases** expired.${describeFallback(expiry)}`,
  ({ expired }) => expired > 0,
)

const expiredLeases = defineCaption(
  'expired',
  expiryTone,
  (expiry: Expiry) =>
    `**${expiry.expired} ${pluralize(expiry.expired, 'cell has', 'cells have')} no lease**, ` +
    `because no renewal arrived in time.${describeFallback(expiry)}`,
)

const overBudget = defineCaption('overBudget', 'failed', () => 'Together, the cells overload the database.')

const rejectedCentrally = defineCaption('rejectedCentrally', 'caution', ({ reached }: Numbers<'reached'>) =>
  reached ? 'It has just rejected some above the budget.' : 'Some whose check was lost have just been rejected.',
)

const rejecting = inPast(
  defineCaption('rejecting', 'caution', ({ cell }: Numbers<'cell'>) => `Cell ${cell}’s rate limit rejected some.`),
)

export type BudgetStatus = CaptionOf<
  | typeof staticQuota
  | typeof central
  | typeof unchecked
  | typeof leased
  | typeof losingReports
  | typeof expiredLeases
  | typeof overBudget
  | typeof rejectedCentrally
  | typeof rejecting
>

/** Describes the cells, and warns while the selected strategy rejects requests or overloads the database. */
export function status(run: BudgetRunState): BudgetStatus {
  const { last, latest, now, params: values, world } = run
  const { hotspotCell } = world
  const load = {
    hotspot: hotspotCell + 1,
    demand: cellArrivalRate(hotspotCell, hotspotCell, values),
    isEven: values.crowd === 1,
  }
  if (values.way === 'central') {
    if (world.cut > 0 || values.loss > 0) return unchecked(load, latest(call.parentNo))
    const rejection = latest(call.parentNo)
    return withFailureNotice(
      central(load, latest(call.parentYes)),
      now - last(call.parentNo),
      () => rejectedCentrally({ reached: rejection!.values.reached }, rejection),
      values.rate,
    )
  }
  if (values.way === 'own') {
    const fits = load.demand <= values.budget / CELL_COUNT
    const summary = staticQuota({ ...load, fits }, latest(fits ? call.quarterYes : call.quarterNo))
    return joinCaptions(summary, fits ? describeRejection(run, call.quarterNo) : undefined)
  }
  const overload = isRecentFailure(now - last(call.exceeds), values.rate)
    ? overBudget({}, latest(call.exceeds))
    : undefined
  const expired = world.states.filter((state) => state === 'alone').length
  const expiry = { expired, fallback: values.alone }
  const hasLostReport =
    now - last(report.unheard) < values.lease * values.reportEvery || isRecentFailure(now - last(report.unheard))
  if (world.cut > 0 || (values.loss > 0 && hasLostReport))
    return joinCaptions(losingReports(expiry, latest(expired > 0 ? lease.expires : report.unheard)), overload)
  if (expired > 0) return joinCaptions(expiredLeases(expiry, latest(lease.expires)), overload)
  const quota = world.leases[hotspotCell]!.limit
  const isShort = world.behind && quota < load.demand
  const notice = overload ?? describeRejection(run, call.limitNo)
  const summary = leased(
    { ...load, quota, isShort, hasRejected: notice?.mainKind === rejecting.kind },
    isShort ? latest(budget.moves, budget.again) : latest(report.yes, report.no),
  )
  return notice ? { ...joinCaptions(summary, notice), event: notice.event } : summary
}

function describeRejection(
  { latest, now, params: values }: BudgetRunState,
  part: typeof call.limitNo,
): BudgetStatus | undefined {
  const rejection = latest(part)
  if (!rejection || !isRecentFailure(now - rejection.time, values.rate)) return undefined
  return rejecting({ cell: rejection.values.cell }, rejection)
}

const FALLBACKS: Readonly<Record<LeaseFallback, string>> = {
  stop: 'began to reject all of its requests',
  goOn: 'kept its old limit, which the parent may give to others',
  safe: 'fell back to at most a quarter of the budget',
}

const LOSSES: Readonly<Record<LossReason, Cause<typeof params>>> = {
  cut: { blames: [{ act: 'cut' }, { act: 'cutAll' }], text: 'The parent could not be reached.' },
  loss: { blames: [{ setting: 'loss', harmless: 0 }], text: 'The network lost messages to the parent.' },
}

const blameLoss = (reason: LossReason | undefined): Cause<typeof params> | undefined => reason && LOSSES[reason]

/** Cells are numbered from 1 here, as in the parts. */
const describeDemand = ({ params: values, world }: BudgetRunState, cell: number): string =>
  `Cell ${cell} received ${formatRequestRate(cellArrivalRate(cell - 1, world.hotspotCell, values))}`

function explainExpiry({ world }: BudgetRunState, cell: number, present: BudgetRunState): BudgetAccount {
  const { fallback, reportLoss, term } = world.latest[cell - 1]!
  return {
    causes: [blameLoss(reportLoss)],
    rule: `Cell ${cell} could not renew its lease of ${formatDuration(term)}, so it ${FALLBACKS[fallback]}.`,
    present: present.world.states[cell - 1] === 'alone' ? undefined : `Cell ${cell}’s lease has been renewed.`,
  }
}

/** Explains a cell that has no lease now or, if there is none, a lost report. */
function explainLostReports(run: BudgetRunState): BudgetAccount {
  const { latest, states } = run.world
  if (states.includes('alone')) return explainExpiry(run, states.indexOf('alone') + 1, run)
  return {
    causes: [...new Set(latest.map(({ reportLoss }) => blameLoss(reportLoss)))],
    rule: `A lost report does not renew its cell’s lease, which lasts ${formatDuration(latest[0]!.term)}.`,
  }
}

function blameDemand({ params: { budget: all, crowd, rate } }: BudgetRunState): Cause<typeof params> | undefined {
  const total = rate * (CELL_COUNT - 1 + crowd)
  if (total <= all) return undefined
  return {
    blames: [
      { setting: 'crowd', harmless: 1 },
      { setting: 'rate', harmless: Math.min(rate, all / CELL_COUNT / 2) },
    ],
    text: `All cells together wanted ${formatRequestRate(total)}, and the budget is ${perSecond(all)}.`,
  }
}

/** A report interval at which quotas keep up with the demand. */
const PROMPT_REPORTS: Millis = 1000

/** Lists what kept a cell's leased quota below its demand. */
function listShortfallCauses(run: BudgetRunState, cell: number): BudgetAccount['causes'] {
  const { params: values, world } = run
  return [
    blameDemand(run),
    blameLoss(world.latest[cell - 1]!.reportLoss),
    values.hears === 'used'
      ? {
          blames: [{ setting: 'hears', harmless: 'wanted' }],
          text: 'Cells reported only the requests that they admitted, which hid the rest of the demand.',
        }
      : undefined,
    world.behind
      ? {
          blames: [{ act: 'move' }, { setting: 'moveEvery', harmless: 60_000 }],
          text: `The hotspot had moved, and quotas follow only with the reports, every ${formatDuration(values.reportEvery)}.`,
        }
      : undefined,
    values.reportEvery > PROMPT_REPORTS
      ? {
          blames: [{ setting: 'reportEvery', harmless: PROMPT_REPORTS }],
          text: `With a “Report interval” of ${formatDuration(values.reportEvery)}, the quotas followed the demand too late.`,
        }
      : undefined,
  ]
}

const explainStart = (_: unknown, { occurrence }: { readonly occurrence: unknown }): BudgetAccount | undefined =>
  occurrence ? undefined : { rule: 'Nothing has been rejected or reported yet.' }

export const explanations = [
  explainCaption(overBudget, (_, { present }) => ({
    causes: present.world.usedExpiredLease
      ? [
          {
            blames: [{ setting: 'alone', harmless: 'stop' }],
            text: 'A cell kept the limit of its expired lease, while the parent leased that budget to others.',
          },
        ]
      : [],
    rule:
      `Together the cells admitted more than the ${perSecond(present.params.budget)} ` +
      'requests per second that the database can take.',
  })),
  explainCaption(losingReports, (_, { present }) => explainLostReports(present)),
  explainCaption(expiredLeases, (_, { present }) => explainLostReports(present)),
  explainCaption(unchecked, (_, { present }) => ({
    causes: [blameLoss(present.world.checkLoss)],
    rule: 'A centralized limit admits a request only with the parent’s approval.',
  })),
  explainCaption(leased, (data, context) => {
    if (![report.yes, report.no].some((part) => part === context.occurrence?.part)) return explainStart(data, context)
    const { budget: all, reportEvery } = context.present.params
    return {
      rule:
        `Each cell reports every ${formatDuration(reportEvery)}, and the parent uses the reports ` +
        `to divide its budget of ${formatRequestRate(all)} into quotas.`,
    }
  }),
  explainCaption(staticQuota, (_, { occurrence }) =>
    occurrence?.part === call.quarterNo
      ? undefined
      : { rule: 'Each cell enforces a fixed share of the budget, so it needs no messages and no parent.' },
  ),
  explainCaption(central, explainStart),
  defineEvent([lease.expires], {
    reasoning: ({ values: { cell } }, context) => explainExpiry(context, cell, context.present),
  }),
  defineEvent([report.unheard], {
    reasoning: ({ values: { cell } }, { world }) => ({ causes: [blameLoss(world.latest[cell - 1]!.reportLoss)] }),
  }),
  defineEvent([call.parentNo], {
    reasoning: ({ values: { reached } }, context) => ({
      causes: [reached ? blameDemand(context) : blameLoss(context.world.checkLoss)],
    }),
  }),
  defineEvent([call.quarterNo], {
    reasoning: ({ values: { cell, limit } }, context) => ({
      causes: [
        {
          blames: [{ setting: 'way', harmless: 'handed' }],
          text: 'With static quotas, no cell can use the budget that others leave unused.',
        },
      ],
      rule: `${describeDemand(context, cell)}, and could not borrow beyond its static quota of ${perSecond(limit)}.`,
    }),
  }),
  defineEvent([call.limitNo], {
    reasoning({ values: { cell, limit } }, context) {
      const { params: values, present, world } = context
      if (world.states[cell - 1] === 'alone') return explainExpiry(context, cell, present)
      const quota = perSecond(present.world.leases[cell - 1]!.limit)
      const change = quota === perSecond(limit) ? undefined : `Cell ${cell}’s quota is now ${quota}.`
      const fits = cellArrivalRate(cell - 1, world.hotspotCell, values) <= limit
      const reason = fits
        ? `within its quota of ${perSecond(limit)}, but its token bucket had yet to refill`
        : `but its leased quota was ${perSecond(limit)}`
      const causes = fits ? undefined : listShortfallCauses(context, cell)
      return { causes, rule: `${describeDemand(context, cell)}, ${reason}.`, present: change }
    },
  }),
  defineEvent([budget.moves, budget.again], {
    reasoning: ({ values: { cell } }, { params: values }) => ({
      rule:
        `The hotspot moved to cell ${cell}, whose quota could grow only with its reports, ` +
        `every ${formatDuration(values.reportEvery)}.`,
    }),
  }),
]

/** Describes an event for the log. */
export function describeEvent(event: BudgetEvent): string | undefined {
  switch (event.type) {
    case 'call':
      return 'A request arrived'
    case 'sendOne':
      return 'One message was sent manually'
    case 'report':
      return `Cell ${event.cell + 1}’s demand report was due`
    case 'expires':
      return `Cell ${event.cell + 1}’s lease timer fired`
    case 'moves':
    case 'moved':
      return 'The hotspot moved'
    case 'cuts':
      return event.cells === 0 ? 'All cells reconnected to the parent' : 'The connection to the parent was lost'
  }
}
