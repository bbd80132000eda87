import { formatCount, pluralize } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Outcomes, type Wording } from '../../contract/beats.ts'
import type { Numbers } from '../../contract/run-state.ts'
import type { LeaseFallback } from '../../engines/leasing-budget.ts'
import { type BudgetCondition, perSecond } from './captions.ts'
import { partRegistry } from './diagrams/parts.ts'
import { type BudgetWorld, CELL_COUNT, cellArrivalRate } from './model/index.ts'
import type { params } from './params.ts'

type Run = Instant<typeof params, BudgetWorld>

const { call, lease, report } = partRegistry.parts
const { onEvent } = createBeatRules<typeof params, BudgetWorld>()

/** A quota that has grown by this factor is told. */
const NOTABLE_GROWTH = 1.25

const fallbacks = {
  stop: 'It now rejects every request, to be safe.',
  safe: 'It keeps serving, within a safe share.',
  goOn: 'It keeps using its last quota anyway.',
} as const

const isLeasing = (run: Run): boolean => run.params.way === 'handed'
const demandOf = (run: Run, cell: number): number => cellArrivalRate(cell - 1, run.world.hotspotCell, run.params)
const exceedsBudget = ({ params: { budget, crowd, rate } }: Run): boolean => rate * (CELL_COUNT - 1 + crowd) > budget

/** Adds the incident's losses to an outcome. */
function withLosses(run: Run, [title, text, object]: Wording): Wording {
  const rejected = run.since({ handed: call.limitNo, own: call.quarterNo, central: call.parentNo }[run.params.way])
  const losses =
    rejected > 0
      ? `${formatCount(rejected, 'requests')} ${pluralize(rejected, 'was', 'were')} rejected along the way.`
      : 'No request was rejected.'
  return [title, `${text} ${losses}`, object ?? 'cells']
}

const SERVING_WORDING: Wording = [
  'Every cell serves its requests.',
  '**Every cell serves its requests**, within the database’s budget.',
]

const tellRejections = (run: Run, detail: string): Wording =>
  withLosses(
    run,
    exceedsBudget(run)
      ? [
          'Demand exceeds the budget.',
          'Together, the cells want **more than the database’s budget**, so they cannot serve it all.',
          'database',
        ]
      : ['Requests were just rejected.', `The budget covers the total demand, but ${detail}.`],
  )

const tellLeases = (
  { expired, fallback }: Numbers<'expired'> & { readonly fallback: LeaseFallback },
  run: Run,
): Wording =>
  withLosses(
    run,
    expired > 0
      ? [
          'Leases are still expired.',
          `**${expired} of ${CELL_COUNT} cells** ${pluralize(expired, 'has', 'have')} no lease, ` +
            `${fallback === 'stop' ? 'so all requests there are rejected' : 'but serving continues there'}.`,
        ]
      : [
          'Messages to the parent still fail.',
          'Messages to the parent **still fail**, but every cell has a valid lease for now.',
          'parent',
        ],
  )

const outcomes: Outcomes<typeof params, BudgetWorld, BudgetCondition> = {
  leased: ({ hotspot, isShort }, run) =>
    isShort
      ? tellRejections(run, `the quota of cell ${hotspot} is **below its demand**`)
      : withLosses(run, SERVING_WORDING),
  staticQuota: ({ fits }, run) =>
    fits ? withLosses(run, SERVING_WORDING) : tellRejections(run, 'the hotspot **exceeds its static quota**'),
  central: (_, run) => withLosses(run, SERVING_WORDING),
  rejecting: ({ cell }, run) => tellRejections(run, `cell ${cell} **rejected requests** moments ago`),
  rejectedCentrally: ({ reached }, run) =>
    tellRejections(
      run,
      reached ? 'the parent **rejected a burst** moments ago' : '**lost checks** caused rejections moments ago',
    ),
  unchecked: (_, run) =>
    withLosses(run, [
      'Messages to the parent still fail.',
      'Messages to the parent **still fail**, and each lost check rejects a request.',
      'parent',
    ]),
  losingReports: tellLeases,
  expired: tellLeases,
  overBudget: (_, run) =>
    withLosses(run, [
      'The database is overloaded.',
      'Together, the cells admit more than the budget, so the database is **overloaded**.',
      'database',
    ]),
}

export const beats: LabBeats<typeof params, BudgetWorld> = {
  buttons: {
    cutAll: [
      'took the parent down',
      'the parent went down',
      'Its job is to divide the database’s capacity among groups of servers, called cells.',
      'parent',
    ],
    cut: [
      'cut off cell 1',
      'cell 1 was cut off',
      'It cannot reach the parent, which divides the database’s capacity.',
      'cell1',
    ],
    heal: ['restored the parent', 'the parent was restored', 'The cells are connected to it again.', 'parent'],
  },
  settings: {
    crowd: ['One cell, or group of servers, gets that multiple of the usual traffic.', 'cells'],
    loss: ['That share of messages from the cells to their parent controller never arrives.', 'parent'],
    reportEvery: ['Each cell renews its quota with the parent that often.', 'parent'],
    lease: ['A cell’s quota stays valid for that many report intervals.', 'cells'],
  },
  mechanism: {
    object: 'cells',
    purpose: ({ params: { way } }) => [
      'The cells share a budget.',
      {
        handed:
          'A parent lends each cell a share of the database’s capacity, as a **lease**. ' +
          'The cell then admits requests alone, until that expires.',
        own: 'Each cell has a **static quota**, a fixed share of the database’s capacity. It needs no messages and no parent.',
        central:
          'Cells ask the parent about **every request**, and it approves those that fit the database’s capacity.',
      }[way],
    ],
    rules: [
      onEvent(
        [lease.expires],
        { role: 'harm', row: 'response' },
        ({ cell }, run) =>
          isLeasing(run) && [
            'A lease expired.',
            `Cell ${cell} could not renew its lease on database capacity, so the lease **expired**. ` +
              fallbacks[run.params.alone],
            `cell${cell}`,
          ],
      ),
      onEvent(
        [call.exceeds],
        { role: 'harm', object: 'database' },
        (_, run) =>
          isLeasing(run) && [
            'The database was overloaded.',
            'Together, the cells admitted more requests than the budget allows, so the database is **overloaded**.',
          ],
      ),
      onEvent(
        [call.parentNo],
        { role: 'harm', object: 'parent' },
        ({ reached }, run) =>
          run.params.way === 'central' && [
            'Requests were rejected.',
            'Every request needs the parent’s approval. This one was **rejected**, ' +
              `because ${reached ? 'the database’s budget was used up' : 'its cell could not reach the parent'}.`,
          ],
      ),
      onEvent(
        [call.quarterNo],
        { role: 'harm' },
        ({ cell, limit }, run) =>
          run.params.way === 'own' && [
            'A cell hit its fixed quota.',
            `Cell ${cell} **rejects** requests above its fixed quota of ${perSecond(limit)} per second. ` +
              'It cannot borrow what other cells leave unused.',
            `cell${cell}`,
          ],
      ),
      onEvent(
        [call.limitNo],
        { role: 'harm' },
        ({ cell, limit }, run) =>
          isLeasing(run) &&
          run.world.states[cell - 1] !== 'alone' &&
          demandOf(run, cell) > limit && [
            'A cell outgrew its quota.',
            `Cell ${cell} gets ${perSecond(demandOf(run, cell))} requests per second, ` +
              `but its quota of the database is ${perSecond(limit)}. It **rejects** the excess.`,
            `cell${cell}`,
          ],
      ),
      onEvent(
        [lease.returns],
        { role: 'recovery' },
        ({ cell }, run) =>
          isLeasing(run) && [
            'A cell got a new lease.',
            `A report from cell ${cell} reached the parent, which granted a **new lease**. ` +
              'The cell serves requests within that quota.',
            `cell${cell}`,
          ],
      ),
      onEvent([report.yes, report.no], { role: 'response', object: 'parent' }, ({ cell, limit }, run) => {
        const earlier = run.before.leases[cell - 1]!.limit
        return (
          isLeasing(run) &&
          demandOf(run, cell) > earlier &&
          limit > NOTABLE_GROWTH * earlier && [
            'The parent shifted the quotas.',
            `Cell ${cell} reported its higher demand, so the parent **raised its quota** ` +
              `to ${perSecond(limit)} per second, out of the budget that all cells share.`,
          ]
        )
      }),
      onEvent(
        [report.unheard],
        { role: 'response' },
        ({ cell }, run) =>
          isLeasing(run) &&
          run.world.states[cell - 1] !== 'alone' && [
            'A cell carried on alone.',
            `Cell ${cell} could not reach the parent. ` +
              'It keeps serving on its **lease**, a quota that stays valid for a limited time.',
            `cell${cell}`,
          ],
      ),
    ],
    outcomes,
  },
}
