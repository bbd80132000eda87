import { formatCount, formatDuration, formatNumber, formatQuantity, nodeLetter, pluralize } from '../../base/units.ts'
import {
  type CaptionOf,
  type CaptionTone,
  defineCaption,
  isCalm,
  joinCaptions,
  selectTone,
} from '../../contract/caption.ts'
import { type Cause, createExplainers, type Reasoning } from '../../contract/explanation.ts'
import type { Numbers, RunState } from '../../contract/run-state.ts'
import { describeReplicaEvent } from '../../kits/replicas/observability.ts'
import { partRegistry } from './diagrams/parts.ts'
import { PRIMARY_COUNT } from './model/quorum.ts'
import {
  evaluateStrategy,
  ITEM_COUNT,
  localValue,
  optimisticStrategy,
  type ReplicationStrategy,
  type ShopEvent,
  type ShopWorld,
  selectedStrategy,
} from './model/world.ts'
import type { params } from './params.ts'
import { selectedResult } from './probes.ts'

const { buyer, line, replica } = partRegistry.parts

const soldBy: Readonly<Record<string, string>> = {
  overwrite: 'with last-writer-wins',
  merge: 'with CRDT merge',
  rights: 'from per-shop quotas',
  majority: 'with majority approval',
}

type ShopRunState = RunState<typeof params, ShopWorld>

/** From this rate on, message loss delays gossip noticeably. */
const HEAVY_LOSS = 0.25

/** The incorrect results and avoidable rejections of the selected strategy. */
type Harm = Numbers<'bad' | 'refused'>

const toneOf = ({ bad, refused }: Harm): CaptionTone => selectTone({ failed: bad > 0, caution: refused > 0 })

const price = defineCaption('price', toneOf, ({ good, bad, refused }: Harm & Numbers<'good'>) => {
  const share = formatQuantity(bad > 0 ? bad / (good + bad) : 0, 'share')
  return (
    `**${share}** of ${formatCount(good + bad, 'reads')} returned a stale price, ` +
    `and ${formatCount(refused, 'requests')} ${pluralize(refused, 'was', 'were')} rejected.`
  )
})

const basket = defineCaption(
  'basket',
  ({ overwritten, resurrected }) => (overwritten + resurrected > 0 ? 'caution' : 'fine'),
  ({ overwritten, resurrected }: Numbers<'overwritten' | 'resurrected'>) =>
    `**${overwritten} of ${ITEM_COUNT} items** ${pluralize(overwritten, 'is', 'are')} ` +
    `incorrect with last-writer-wins, ${resurrected} with set union, and none with the CRDT.`,
)

const likes = defineCaption(
  'likes',
  toneOf,
  ({ good, bad, refused, isEverywhere }: Harm & Numbers<'good'> & { readonly isEverywhere: boolean }) => {
    const counted = `Once merged, the replicas have counted **${formatCount(good, 'likes')}**.`
    if (bad > 0) return `${counted} Last-writer-wins has lost ${formatNumber(bad)} more.`
    if (refused > 0) return `${counted} Shops that could not reach a majority rejected the others.`
    return (
      `${counted} ` +
      `${isEverywhere ? 'Every shop shows that count' : 'Each shop shows only the likes that it has heard about'}.`
    )
  },
)

/** `most` is the largest stock that any shop shows, and `shop` names that shop. */
type Sale = Harm & Numbers<'good' | 'stock' | 'most'> & Readonly<Record<'way' | 'shop', string>>

const sale = defineCaption('sale', toneOf, ({ good, bad, refused, stock, most, way }: Sale) => {
  const count = good + bad
  if (count > stock)
    return `Stale replicas sold **${formatCount(count, 'tickets')}** ${soldBy[way]}, from a stock of ${formatNumber(stock)}.`
  const summary = `Shops sold **${formatNumber(count)} of ${formatCount(stock, 'tickets')}** ${soldBy[way]}`
  if (way === 'majority' && refused > 0) return `${summary}. Those without a majority rejected buyers.`
  if (!(most > 0)) return `${summary}. No shop shows any left.`
  return `${summary}. Each ${way === 'rights' ? 'has' : 'sees'} at most ${formatNumber(most)} left.`
})

const lossIgnored = defineCaption(
  'lossIgnored',
  'idle',
  () => 'Message loss is not modelled for quorums, but a partition is.',
)
const partitioned = defineCaption('partitioned', 'caution', ({ hidesSales }: { readonly hidesSales: boolean }) =>
  hidesSales ? 'The partition hides the other side’s sales.' : 'The shops are partitioned.',
)
const closed = defineCaption('closed', 'caution', () => 'A shop is closed.')
const lossy = defineCaption('lossy', 'caution', () => 'Lost gossip keeps the replicas out of date.')

type Results = CaptionOf<typeof price | typeof basket | typeof likes | typeof sale>
type Notice = CaptionOf<typeof lossIgnored | typeof partitioned | typeof closed | typeof lossy>
export type ShopStatus = Results | Notice

/** Summarizes the results, and adds a fault that makes a sale's replicas stale or has done no harm so far. */
export function status(run: ShopRunState): ShopStatus {
  const { params } = run
  const results = describeResults(run)
  const fault = describeStaleness(run) ?? (isCalm(results) ? describeOutage(run) : undefined)
  const ignoresLoss = params.loss > 0 && (params.shared === 'price' || selectedStrategy(params) === 'majority')
  return joinCaptions(results, fault ?? (ignoresLoss ? lossIgnored({}) : undefined))
}

function describeOutage({ latest, params, world }: ShopRunState): Notice | undefined {
  if (world.wasPartitioned) return partitioned({ hidesSales: false }, latest(line.cuts))
  return world.replicas.up < params.shops ? closed({}) : undefined
}

function describeStaleness({ latest, params, world }: ShopRunState): Notice | undefined {
  if (params.shared !== 'tickets' || selectedStrategy(params) !== optimisticStrategy(params)) return undefined
  if (world.wasPartitioned) return partitioned({ hidesSales: true }, latest(line.cuts))
  const loss = params.loss >= HEAVY_LOSS && world.replicas.network.lost > 0 ? latest(replica.lost) : undefined
  return loss && lossy({}, loss)
}

/** Summarizes the results so far for the selected data type and strategy. */
function describeResults({ latest, params, world }: ShopRunState): Results {
  const { shared, stock } = params
  const way = selectedStrategy(params)
  const { correct: good, incorrect: bad, rejected: refused } = selectedResult(world, params)
  const results = { good, bad, refused }
  const response = refused > 0 ? buyer.answersNo : buyer.answersYes
  if (shared === 'price') return price(results, latest(bad > 0 ? buyer.answersOld : response))
  const incorrectWith = (strategy: ReplicationStrategy): number => evaluateStrategy(world, strategy, params).incorrect
  if (shared === 'basket')
    return basket(
      { overwritten: incorrectWith('overwrite'), resurrected: incorrectWith('union') },
      latest(replica.accepts),
    )
  const coordinated =
    way === 'rights' ? ([buyer.rightYes, buyer.rightNo] as const) : ([buyer.majorityYes, buyer.majorityNo] as const)
  const [accepted, rejected] = way === 'rights' || way === 'majority' ? coordinated : [replica.accepts, replica.rejects]
  const decision = latest(refused > 0 ? rejected : accepted)
  const localValues = world.states.map((_, shop) => localValue(world, way, shop, params))
  if (shared === 'likes')
    return likes({ ...results, isEverywhere: localValues.every((value) => value === good) }, decision)
  const most = Math.max(...localValues.filter((value) => !Number.isNaN(value)))
  const shop = nodeLetter(Math.max(0, localValues.indexOf(most)))
  return sale(
    { ...results, stock, most: Math.max(0, most), way, shop },
    (bad > 0 && latest(buyer.oversells, replica.oversells)) || decision,
  )
}

const { defineEvent, explainCaption } = createExplainers<typeof params, ShopWorld, ShopEvent>()

/** Offers each fault that has stopped messages in this sale as a cause, the most frequent first, and then a setting. */
function explain(
  { params: { shared }, world }: ShopRunState,
  rule: string | undefined,
  setting?: Cause<typeof params>,
): Reasoning<typeof params> {
  const { closedShop, loss, partition } = world.stoppedBy
  const stopped = [
    { count: partition, blames: [{ act: 'cut' }], text: 'A partition kept the two sides from reaching each other.' },
    { count: closedShop, blames: [{ act: 'crash' }], text: 'The other shops could not reach a closed one.' },
    {
      count: loss,
      blames: [{ setting: 'loss', harmless: 0 }],
      text: `The network lost ${formatCount(loss, 'messages')}${shared === 'tickets' ? ' during this sale' : ''}.`,
    },
  ] as const
  return {
    causes: [...stopped.filter(({ count }) => count > 0).sort((a, b) => b.count - a.count), setting],
    rule,
    present: partition > 0 && !world.wasPartitioned ? 'The partition has healed.' : undefined,
  }
}

const NO_QUOTAS: Cause<typeof params> = {
  blames: [{ setting: 'way', harmless: 'rights' }],
  text: 'Without quotas, shops sold tickets before they had heard of all sales.',
}

const MAJORITY_RULE = 'A shop accepts a request only if it reaches more than half of the shops.'

const describeGossip = ({ params }: ShopRunState): string =>
  `Each shop decides from its own replica, and gossips with one peer every ${formatDuration(params.gossipEvery)}.`

/** Every caption totals the results so far, so each is explained from the present. */
export const explanations = [
  explainCaption(sale, ({ bad, way }, { present }) => {
    if (way === 'majority') return explain(present, MAJORITY_RULE)
    if (way === 'rights')
      return explain(
        present,
        'A shop sells only its own quota, so it needs the network only to ask a peer for more, ' +
          'and rejects buyers until it gets some.',
      )
    const earlier = present.world.earlierSales[selectedStrategy(present.params)]?.incorrect ?? 0
    const oversold = `they oversold ${formatCount(earlier, 'tickets')} before the current sale began`
    // Beside a fault that has oversold nothing in this sale, an earlier sale's harm would pass for that fault's.
    const hasFault = Object.values(present.world.stoppedBy).some((count) => count > 0)
    if (earlier > 0 && (bad > 0 || !hasFault))
      return explain(present, `Shops decide from their own replicas, which can be stale, and ${oversold}.`)
    const stale = 'Each shop decides from its own replica, which can lack the sales of the others.'
    return bad > 0 ? explain(present, stale, NO_QUOTAS) : explain(present, describeGossip(present))
  }),
  explainCaption(likes, (_, { present }) => {
    const way = selectedStrategy(present.params)
    const lww = 'Two shops can raise the same old count, and last-writer-wins keeps only one of the results.'
    if (way === 'majority') return explain(present, MAJORITY_RULE)
    return explain(present, way === 'overwrite' ? lww : describeGossip(present))
  }),
  explainCaption(basket, (_, { present }) =>
    explain(
      present,
      'In a merge, last-writer-wins keeps only one shop’s basket, and set union brings removed items back.',
    ),
  ),
  explainCaption(price, ({ bad, refused }, { params: then, present }) => {
    const { readAnswers, writeAnswers } = bad + refused > 0 ? then : present.params
    if (bad === 0 && refused > 0)
      return explain(present, 'A shop rejects a request if it cannot reach enough of the price’s three replicas.')
    const overlap = readAnswers + writeAnswers > PRIMARY_COUNT ? '' : ', so a read could miss the latest write'
    return explain(
      present,
      `A read needed ${readAnswers} of the price’s three replicas and a write needed ${writeAnswers}${overlap}.`,
    )
  }),
  defineEvent([buyer.oversells, replica.oversells, buyer.answersNo], {
    reasoning: (_, context) => explain(context, undefined),
  }),
]

/** Describes an event for the log. */
export function describeEvent(event: ShopEvent): string | undefined {
  switch (event.type) {
    case 'nextSale':
      return 'A new sale started with a full stock'
    case 'sendOne':
    case 'arrival':
      return 'A request arrived at a shop'
    case 'gossipTimer':
      return `The gossip timer of shop ${nodeLetter(event.shop)} fired`
    case 'gossip':
      return `Shop ${nodeLetter(event.to)} received the state of shop ${nodeLetter(event.from)}`
    case 'quotaRequest':
      return `Shop ${nodeLetter(event.from)} requested quota from shop ${nodeLetter(event.to)}`
    case 'quotaResponse':
      return `Shop ${nodeLetter(event.to)} received a response to its quota request`
    case 'quotaTimeout':
      return `The quota request timer of shop ${nodeLetter(event.shop)} fired`
    case 'replicaWrite':
      return `Shop ${nodeLetter(event.node)} received version ${event.version} of the price`
    case 'written':
      return `Version ${event.version} of the price reached its write quorum`
    case 'replicaRead':
    case 'read':
      return 'A client read the price'
    case 'hintedHandoff':
      return 'Fallback replicas attempted hinted handoff'
    default:
      return describeReplicaEvent(event, (shop) => `shop ${nodeLetter(shop)}`)
  }
}
