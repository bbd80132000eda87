import { formatCount, formatDuration, formatPercent } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { CALLS, MISLABELLED, UPLOADS, VIDEO, WEB } from '../model/world.ts'
import type { ShaperParams } from '../params.ts'
import type { ShaperViewData } from './data.ts'

interface SendersProps {
  readonly viewData: ShaperViewData
  readonly values: ShaperParams
  /** Makes some senders buttons. Without it, idle senders are omitted. */
  readonly onAct: LabViewProps['onAct'] | undefined
}

interface Sender {
  readonly type: number
  readonly object: string
  readonly name: string
  readonly isSending: boolean
  readonly status?: readonly [Tone, string] | undefined
  readonly action?: readonly [act: string, hint: string]
}

function describeCalls({ state, wait }: ShaperViewData['calls']): Sender['status'] {
  if (Number.isNaN(wait)) return state === 'good' ? undefined : ['failed', 'cut off']
  const delay = `p99 delay\n${formatDuration(wait < 10 ? Number(wait.toPrecision(2)) : Math.round(wait))}`
  return state === 'good' ? ['fine', delay] : ['failed', wait < 50 ? 'degraded' : delay]
}

function listSenders({ calls, videoShortfall }: ShaperViewData, values: ShaperParams): readonly Sender[] {
  const uploads = values.uploads + values.uploadsB
  const mislabelled: Sender = {
    type: MISLABELLED,
    object: 'mislabelled',
    name: 'Mislabelled',
    isSending: true,
    action: ['repair', 'Stop the sender (F)'],
  }
  return [
    {
      type: CALLS,
      object: 'voice',
      name: formatCount(values.calls, 'voice calls'),
      isSending: values.calls > 0,
      status: describeCalls(calls),
      action: ['mislabel', 'Mark two uploads as calls (M)'],
    },
    {
      type: VIDEO,
      object: 'video',
      name: formatCount(values.films, 'videos'),
      isSending: values.films > 0,
      status: videoShortfall > 0 ? ['failed', `gets only ${formatPercent(1 - videoShortfall)}`] : undefined,
    },
    { type: WEB, object: 'web', name: 'Web pages', isSending: values.pages > 0 },
    {
      type: UPLOADS,
      object: 'uploads',
      name: formatCount(uploads, 'uploads'),
      isSending: uploads > 0,
      action: [values.uploads ? 'stop' : 'upload', 'Start or stop'],
    },
    ...(values.mislabelled === 'none' ? [] : [mislabelled]),
  ]
}

/** Draws each kind of sender, with the delay or lack of bandwidth that harms it. */
export function Senders({ viewData, values, onAct }: SendersProps) {
  const senders = listSenders(viewData, values).filter(({ isSending }) => isSending || onAct)
  return (
    <div className="shaper-senders">
      {senders.map(({ action, name, object, status, type }) => {
        const press = onAct && action && { onClick: () => onAct(action[0]), 'data-hint': action[1] }
        const Box = press ? 'button' : 'p'
        return (
          <Box key={type} data-object={object} data-tone={status?.[0]} {...press}>
            <i data-type={type} /> {name}
            {status && (
              <small>
                <ToneShape tone={status[0]} /> {status[1]}
              </small>
            )}
          </Box>
        )
      })}
    </div>
  )
}
