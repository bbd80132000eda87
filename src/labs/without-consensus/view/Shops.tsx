import { Fragment } from 'react'
import { formatCount, formatNumber } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import { ServiceBox, SystemLayout } from '../../../view/system/Boxes.tsx'
import { Column, type ColumnPart } from '../../../view/system/Column.tsx'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { Options } from '../../../view/touch/Options.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import { shopName } from '../lesson/captions.ts'
import { demandWeights, selectedStrategy } from '../model/world.ts'
import type { ShopParams } from '../params.ts'
import type { ShopsViewData, StrategyColumn } from './data.ts'

interface ShopsProps {
  readonly shops: ShopsViewData
  readonly settings: ShopParams
}

type Segment = readonly [tone: Tone, count: number, label: string]

/** Divides the likes that were sent, or the stock and the sales beyond it, by outcome. */
function listSegments({ all, correct, incorrect }: StrategyColumn, isSale: boolean): readonly Segment[] {
  const segments: readonly Segment[] = [
    ['fine', correct, isSale ? 'sold' : 'counted once merged'],
    ['failed', incorrect, isSale ? 'oversold' : 'lost'],
    ['idle', isSale ? all - correct : 0, 'unsold'],
  ]
  return segments.filter(([, count]) => count > 0)
}

/** Returns a shop's problem, if it has one. */
function findProblem({ all, correct, way }: StrategyColumn, value: number, isOpen: boolean): string | undefined {
  if (!isOpen) return 'closed'
  if (Number.isNaN(value)) return 'no majority'
  return way === 'rights' && value === 0 && correct < all ? 'ran out' : undefined
}

/** Divides all likes or sales into those that a shop has counted and those that it has missed. */
function listKnowledge(
  { all, correct, incorrect }: StrategyColumn,
  value: number,
  isSale: boolean,
): readonly ColumnPart[] {
  if (Number.isNaN(value)) return []
  if (!isSale)
    return [
      ['fine', value, 'counted'],
      ['caution', correct - value, 'unseen'],
      ['failed', incorrect, 'lost'],
    ]
  return [
    ['fine', all - Math.max(0, value), 'sold'],
    ['failed', -value, 'oversold'],
    ['caution', correct + incorrect - (all - value), 'unseen'],
  ]
}

const listQuota = (sold: number, left: number): readonly ColumnPart[] => [
  ['fine', sold, `${formatNumber(sold)} sold`],
  ['idle', left, 'unsold'],
]

/** A button that cuts or restores the link between the two sides. */
function LinkPress({ isCut }: { readonly isCut: boolean }) {
  return (
    <Press
      object="partition"
      name="Link between the shops"
      {...(isCut ? { act: 'heal', label: 'Reconnect' } : { act: 'cut', label: 'Cut link' })}
    />
  )
}

/** Draws each shop's count of likes or tickets under the selected strategy, above what has really happened. */
export function Shops({ settings, shops: { columns, open, soldFromQuota, together } }: ShopsProps) {
  const column = columns.find(({ way }) => way === selectedStrategy(settings))!
  const isSale = settings.shared === 'tickets'
  const segments = listSegments(column, isSale)
  const unit = !isSale ? 'likes' : column.way === 'rights' ? 'in quota' : 'left'
  const demands = settings.busier > 1 ? demandWeights(settings).map((weight) => `${formatNumber(weight)}× load`) : []
  const total = isSale ? `Stock: ${formatCount(column.all, 'tickets')}` : `${formatCount(column.all, 'likes')} sent`
  const isCut = together < open.length
  const hasQuotas = column.way === 'rights'
  const scale = hasQuotas
    ? Math.max(1, ...column.localValues.map((left, shop) => left + soldFromQuota[shop]!))
    : Math.max(1, column.all, column.correct + column.incorrect)
  const outcomes = segments.map(([, count, label]) => `${formatNumber(count)} ${label}`)
  return (
    <SystemLayout className="shop-floor" summary={`${[total, ...outcomes].join(', ')}.`} dense>
      <div className="shop-replicas" data-object="shops">
        {column.localValues.map((value, shop) => {
          const problem = findProblem(column, value, open[shop] === true)
          return (
            <Fragment key={shopName(shop)}>
              {shop === (isCut ? together : open.length - settings.apart) && (
                <span className="shop-link" data-object="partition" data-cut={isCut}>
                  {isCut && <span className="shop-partition">partition</span>}
                  <LinkPress isCut={isCut} />
                </span>
              )}
              <div data-problem={problem !== undefined || undefined}>
                <ServiceBox title={`Shop ${shopName(shop)}`} note={demands[shop]}>
                  {problem ? (
                    <strong>{problem}</strong>
                  ) : (
                    <span>
                      <b>{formatNumber(value)}</b> {unit}
                    </span>
                  )}
                  <Column
                    parts={hasQuotas ? listQuota(soldFromQuota[shop]!, value) : listKnowledge(column, value, isSale)}
                    scale={scale}
                    limit={isSale && !hasQuotas ? column.all : undefined}
                  />
                </ServiceBox>
              </div>
            </Fragment>
          )
        })}
      </div>
      <div className="shop-rules">
        {hasQuotas ? (
          <Options
            param="firstShare"
            label="Divide the stock"
            options={{ equal: 'evenly', demand: 'by load' }}
            current={settings.firstShare}
          />
        ) : (
          <Gauge param="gossipEvery" label="Shops gossip every" />
        )}
      </div>
      <div className="shop-totals">
        <b>{total}</b>
        <DroppedWork
          count={column.rejected}
          label={isSale ? 'buyers rejected' : 'rejected'}
          tone="caution"
          object="rejected"
        />
      </div>
      <div className="shop-outcome" data-object="outcome">
        {segments.map(([tone, count], index) => (
          <span key={tone} data-tone={tone} style={{ flexGrow: count }}>
            {outcomes[index]}
          </span>
        ))}
      </div>
    </SystemLayout>
  )
}
