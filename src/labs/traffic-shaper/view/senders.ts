import { Globe, type LucideIcon, Phone, Upload, VenetianMask, Video } from 'lucide-react'
import { formatCount, formatDuration, formatNumber, formatPercent } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import { CALLS, MISLABELLED, UPLOADS, VIDEO, WEB } from '../model/world.ts'
import type { ShaperParams } from '../params.ts'
import type { ShaperViewData } from './data.ts'

/** One type of traffic, from its senders to its receivers. */
export interface Sender {
  readonly type: number
  /** Set only if both households upload. */
  readonly household?: 'A' | 'B'
  /** Its share of the type's traffic. Defaults to all. */
  readonly share?: number
  readonly object: string
  readonly Icon: LucideIcon
  /** The number of senders, or of pages per second. It is also positive during a burst. */
  readonly count: number
  readonly note?: string
  /** What the receivers get. */
  readonly result: readonly [Tone, string]
  readonly action?: { readonly act: string; readonly label: string }
}

function describeCalls({ state, wait }: ShaperViewData['calls']): Sender['result'] {
  if (Number.isNaN(wait)) return state === 'good' ? ['plain', ''] : ['failed', 'cut off']
  const delay = `p99 ${formatDuration(wait < 10 ? wait : Math.round(wait))}`
  return state === 'good' ? ['fine', delay] : ['failed', wait < 50 ? 'degraded' : delay]
}

const formatRate = (mbits: number): string => `${formatNumber(Number(mbits.toPrecision(2)))} Mbit/s`

/** Lists the senders from top to bottom. If household B uploads too, each household has its own uploads. */
export function listSenders(viewData: ShaperViewData, values: ShaperParams): readonly Sender[] {
  const senders = listTypes(viewData, values)
  if (values.uploadsB === 0) return senders
  const { homes, shares } = viewData
  const total = shares[UPLOADS]!.gets
  const shareOfA = Math.max(0, Math.min(1, (homes[0]!.value - shares[MISLABELLED]!.gets) / total || 0))
  const part = (count: number, share: number) =>
    ({ count, share, note: formatCount(count, 'files'), result: ['plain', formatRate(share * total)] }) as const
  return senders.flatMap((sender): readonly Sender[] => {
    if (sender.type !== UPLOADS) return [{ ...sender, household: sender.type === MISLABELLED ? 'A' : 'B' }]
    const { action: _, ...passive } = sender
    return [
      { ...passive, ...part(values.uploadsB, 1 - shareOfA), household: 'B' },
      { ...sender, ...part(values.uploads, shareOfA), household: 'A' },
    ]
  })
}

function listTypes(
  { calls, shares, videoLag, videoShortfall }: ShaperViewData,
  values: ShaperParams,
): readonly Sender[] {
  const gets = (type: number): string => formatRate(shares[type]!.gets)
  const lag = videoLag > 0 && `p99 ${formatDuration(Math.round(videoLag))}`
  const videoHarm = videoShortfall > 0 ? `gets ${formatPercent(1 - videoShortfall)}` : lag
  return [
    {
      type: CALLS,
      object: 'voice',
      Icon: Phone,
      count: values.calls,
      note: formatCount(values.calls, 'calls'),
      result: describeCalls(calls),
      action: { act: 'mislabel', label: 'Mislabel' },
    },
    {
      type: VIDEO,
      object: 'video',
      Icon: Video,
      count: values.films,
      note: formatCount(values.films, 'streams'),
      result: videoHarm ? ['caution', videoHarm] : ['fine', gets(VIDEO)],
    },
    {
      type: WEB,
      object: 'web',
      Icon: Globe,
      count: values.pages || Math.ceil(shares[WEB]!.gets),
      result: ['plain', gets(WEB)],
    },
    {
      type: UPLOADS,
      object: 'uploads',
      Icon: Upload,
      count: values.uploads,
      note: formatCount(values.uploads, 'files'),
      result: ['plain', gets(UPLOADS)],
      action: values.uploads ? { act: 'stop', label: 'Stop' } : { act: 'upload', label: 'Start' },
    },
    {
      type: MISLABELLED,
      object: 'mislabelled',
      Icon: VenetianMask,
      count: values.mislabelled === 'none' ? 0 : 1,
      result: ['plain', gets(MISLABELLED)],
      action: { act: 'repair', label: 'Stop' },
    },
  ]
}
