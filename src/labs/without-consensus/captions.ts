import { formatCount, formatNumber, formatQuantity, pluralize } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import type { RunState } from '../../contract/run-state.ts'
import { describeReplicaEvent } from '../../kits/replicas/observability.ts'
import {
  evaluateStrategy,
  localValue,
  optimisticStrategy,
  type ReplicationStrategy,
  type ShopEvent,
  type ShopWorld,
  type StrategyResult,
  selectedStrategy,
} from './model/world.ts'
import type { params } from './params.ts'
import { selectedResult } from './probes.ts'

const soldBy: Readonly<Partial<Record<ReplicationStrategy, string>>> = {
  overwrite: 'with last-writer-wins',
  merge: 'with CRDT merge',
  rights: 'from per-shop quotas',
  majority: 'with majority approval',
}

/** The name of a shop: A, B, C … */
export const shopName = (shop: number): string => String.fromCharCode(65 + shop)

type ShopRunState = RunState<typeof params, ShopWorld>

/** From this rate on, message loss delays gossip noticeably. */
const HEAVY_LOSS = 0.25

/** Summarizes the results, and says why the replicas of a sale are stale. */
export function caption(run: ShopRunState): Caption {
  const { tone, text } = describeResults(run)
  if (run.params.loss > 0 && (run.params.shared === 'price' || selectedStrategy(run.params) === 'majority'))
    return { tone, text: `${text} Message loss is not modelled for quorums, but a partition is.` }
  const cause = describeStaleness(run)
  return cause ? { tone: tone === 'fine' ? 'caution' : tone, text: `${text} ${cause}` } : { tone, text }
}

function describeStaleness({ params, world }: ShopRunState): string | undefined {
  if (params.shared !== 'tickets' || selectedStrategy(params) !== optimisticStrategy(params)) return undefined
  if (world.wasPartitioned) return 'The partition hides each side’s sales from the other.'
  if (params.loss >= HEAVY_LOSS) return 'Lost gossip keeps the replicas out of date.'
  return selectedResult(world, params).incorrect > 0 ? 'Shops oversold because their replicas were stale.' : undefined
}

/** Summarizes the results so far for the selected data type and strategy. */
function describeResults({ params, world }: ShopRunState): Caption {
  const { shared, stock } = params
  const { incorrect, correct, rejected } = selectedResult(world, params)
  const tone = incorrect > 0 ? 'failed' : rejected > 0 ? 'caution' : 'fine'
  const by = (way: ReplicationStrategy): StrategyResult => evaluateStrategy(world, way, params)
  if (shared === 'price') {
    const reads = correct + incorrect
    const share = formatQuantity(reads > 0 ? incorrect / reads : 0, 'share')
    return {
      tone,
      text:
        `**${share}** of ${formatNumber(reads)} reads returned a stale price, and ${formatNumber(rejected)} ` +
        'requests were rejected.',
    }
  }
  if (shared === 'basket') {
    const overwritten = by('overwrite').incorrect
    const united = by('union').incorrect
    const text =
      `**${formatNumber(overwritten)} of 12 items** are incorrect with last-writer-wins, ${formatNumber(united)} ` +
      'with set union, and none with the CRDT.'
    return { tone: overwritten + united > 0 ? 'caution' : 'fine', text }
  }
  if (shared === 'likes') {
    const counted = `Once merged, the replicas have counted **${formatCount(correct, 'likes')}**.`
    if (incorrect > 0) return { tone, text: `${counted} Last-writer-wins has lost ${formatNumber(incorrect)} more.` }
    if (rejected > 0) return { tone, text: `${counted} Shops that could not reach a majority rejected the others.` }
    if (world.states.every((_, shop) => localValue(world, selectedStrategy(params), shop, params) === correct))
      return { tone, text: `${counted} Every shop shows that count.` }
    return { tone, text: `${counted} Each shop shows only the likes that it has heard about.` }
  }
  const way = selectedStrategy(params)
  const sold = correct + incorrect
  const have = pluralize(sold, 'has', 'have')
  const summary = `**${formatNumber(sold)} of ${formatCount(stock, 'tickets')}** ${have} been sold ${soldBy[way]}.`
  const localValues = world.states.map((_, shop) => localValue(world, way, shop, params))
  const max = Math.max(...localValues.filter((value) => !Number.isNaN(value)))
  if (way === 'majority' && rejected > 0)
    return { tone, text: `${summary} Shops that could not reach a majority rejected buyers while tickets remained.` }
  if (max <= 0) return { tone, text: `${summary} No shop shows any tickets left.` }
  const shop = shopName(localValues.indexOf(max))
  const verb = way === 'rights' ? 'has a remaining quota of' : 'thinks it can still sell'
  return { tone, text: `${summary} Shop ${shop} ${verb} ${formatNumber(max)}.` }
}

/** Describes an event for the log. */
export function describeEvent(event: ShopEvent): string | undefined {
  switch (event.type) {
    case 'nextSale':
      return 'A new sale started with a full stock'
    case 'sendOne':
    case 'arrival':
      return 'A request arrived at a shop'
    case 'gossipTimer':
      return `The gossip timer of shop ${shopName(event.shop)} fired`
    case 'gossip':
      return `Shop ${shopName(event.to)} received the state of shop ${shopName(event.from)}`
    case 'quotaRequest':
      return `Shop ${shopName(event.from)} requested quota from shop ${shopName(event.to)}`
    case 'quotaResponse':
      return `Shop ${shopName(event.to)} received a response to its quota request`
    case 'quotaTimeout':
      return `The quota request timer of shop ${shopName(event.shop)} fired`
    case 'replicaWrite':
      return `Shop ${shopName(event.node)} received version ${event.version} of the price`
    case 'written':
      return `Version ${event.version} of the price reached its write quorum`
    case 'replicaRead':
    case 'read':
      return 'A client read the price'
    case 'hintedHandoff':
      return 'Fallback replicas attempted hinted handoff'
    default:
      return describeReplicaEvent(event, (shop) => `shop ${shopName(shop)}`)
  }
}
