import { Globe, type LucideIcon, Phone, Upload, VenetianMask, Video } from 'lucide-react'
import { formatCount, formatDuration, formatNumber, formatPercent } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import { CALLS, MISLABELLED, UPLOADS, VIDEO, WEB } from '../model/world.ts'
import type { ShaperParams } from '../params.ts'
import type { ShaperViewData } from './data.ts'

/** One type of traffic, from its senders to its receivers. */
export interface Sender {
  readonly type: number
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
  const delay = `p99 ${formatDuration(wait < 10 ? Number(wait.toPrecision(2)) : Math.round(wait))}`
  return state === 'good' ? ['fine', delay] : ['failed', wait < 50 ? 'degraded' : delay]
}

export function listSenders(
  { calls, shares, videoLag, videoShortfall }: ShaperViewData,
  values: ShaperParams,
): readonly Sender[] {
  const uploads = values.uploads + values.uploadsB
  const gets = (type: number): string => `${formatNumber(Number(shares[type]!.gets.toPrecision(2)))} Mbit/s`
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
      count: uploads,
      note: formatCount(uploads, 'files'),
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
