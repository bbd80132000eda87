import { formatCount, formatDuration, formatPercent } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import { Column } from '../../../view/system/Column.tsx'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { Press } from '../../../view/touch/Press.tsx'
import { CALLS, MISLABELLED, UPLOADS, VIDEO, WEB } from '../model/world.ts'
import type { ShaperParams } from '../params.ts'
import type { ShaperViewData } from './data.ts'

interface SendersProps {
  readonly viewData: ShaperViewData
  readonly values: ShaperParams
  /** Omits idle senders, unless they can be started. */
  readonly compact: boolean
}

interface Sender {
  readonly type: number
  readonly object: string
  readonly name: string
  readonly isSending: boolean
  readonly status?: readonly [Tone, string] | undefined
  readonly action?: readonly [act: string, label: string]
}

function describeCalls({ state, wait }: ShaperViewData['calls']): Sender['status'] {
  if (Number.isNaN(wait)) return state === 'good' ? undefined : ['failed', 'cut off']
  const delay = `p99 delay\n${formatDuration(wait < 10 ? Number(wait.toPrecision(2)) : Math.round(wait))}`
  return state === 'good' ? ['fine', delay] : ['failed', wait < 50 ? 'degraded' : delay]
}

/** The delay above which a conversation becomes difficult (ITU-T G.114), in milliseconds. */
const TOLERABLE_DELAY = 150

function DelayColumn({ state, wait }: ShaperViewData['calls']) {
  return (
    <div className="shaper-delay">
      <Column
        parts={[[state === 'good' ? 'fine' : 'failed', wait]]}
        scale={3 * TOLERABLE_DELAY}
        limit={TOLERABLE_DELAY}
      />
      <span>{formatDuration(TOLERABLE_DELAY)}</span>
    </div>
  )
}

function listSenders({ calls, videoShortfall }: ShaperViewData, values: ShaperParams): readonly Sender[] {
  const uploads = values.uploads + values.uploadsB
  const mislabelled: Sender = {
    type: MISLABELLED,
    object: 'mislabelled',
    name: 'Mislabelled',
    isSending: true,
    action: ['repair', 'Stop'],
  }
  return [
    {
      type: CALLS,
      object: 'voice',
      name: formatCount(values.calls, 'voice calls'),
      isSending: values.calls > 0,
      status: describeCalls(calls),
      action: ['mislabel', 'Impersonate'],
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
      action: values.uploads ? ['stop', 'Stop'] : ['upload', 'Start'],
    },
    ...(values.mislabelled === 'none' ? [] : [mislabelled]),
  ]
}

/** Draws each kind of sender, with the delay or lack of bandwidth that harms it. */
export function Senders({ viewData, values, compact }: SendersProps) {
  const controls = usePictureControls()
  const senders = listSenders(viewData, values).filter(
    ({ isSending, object }) => isSending || !compact || controls.action({ object, label: 'Start' }),
  )
  return (
    <div className="shaper-senders">
      {senders.map(({ action, name, object, status, type }) => (
        <div key={type} data-object={object} data-tone={status?.[0]}>
          <i data-type={type} /> {name}
          {status && (
            <small>
              <ToneShape tone={status[0]} /> {status[1]}
            </small>
          )}
          {type === CALLS && <DelayColumn {...viewData.calls} />}
          {action && <Press object={object} name={name} act={action[0]} label={action[1]} quiet />}
        </div>
      ))}
    </div>
  )
}
