import './sheet.css'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import type { ChartsProps } from '../../../charts/chart-props.ts'
import { useComparison } from '../../../state/session/other-run.ts'
import { useSession } from '../../../state/session/session.ts'
import { Emphasis } from '../../../ui/Emphasis.tsx'
import { LiveCharts } from '../../play/stage/ChartArea.tsx'
import type { ClipCaption } from './clip-plan.ts'

/** About the height of the timeline on a laptop. With much less, it leaves out rows. */
const CHART_HEIGHT = 400
/** Below this width, the captions go under the chart instead of beside it. */
export const NARROW_WIDTH = 600

/** What a clip or an image has besides the view. It is laid out in the page, where nobody sees it. */
export interface Sheet {
  readonly element: HTMLElement
  /** Shows a frame's sentence, and the beats up to it. The others keep their room. */
  show(captions: readonly ClipCaption[], frame: number): void
  remove(): void
}

function Captions({ captions, frame }: { readonly captions: readonly ClipCaption[]; readonly frame: number }) {
  const latest = captions.findLast((caption) => caption.frame <= frame)?.frame
  return (
    <div className="sheet-captions">
      {captions.map(({ frame: start, text }) => (
        <p key={start} data-hidden={start !== latest}>
          <Emphasis text={text} />
        </p>
      ))}
      <ol>
        {captions
          .filter(({ title }) => title)
          .map(({ frame: start, title, tone }) => (
            <li key={start} data-hidden={start > frame} data-new={start === latest}>
              <ToneShape tone={tone} />
              {title}
            </li>
          ))}
      </ol>
    </div>
  )
}

/** Lays out the title and the lab's timeline for a view, unless that already shows it. */
export function createSheet(view: HTMLElement, selectedBy?: ChartsProps['selectedBy']): Sheet {
  const { frame: start, lab, sentence } = useSession.getState()
  if (!lab || !start) throw new Error('the run has not started')
  const needsTimeline = !view.querySelector('.charts')
  const width = view.clientWidth
  const element = Object.assign(document.createElement('div'), { className: 'sheet', inert: true })
  element.style.width = `${width}px`
  document.body.append(element)
  const root = createRoot(element)
  const show: Sheet['show'] = (captions, frame) => {
    const chartWidth = captions.length > 0 && width >= NARROW_WIDTH ? Math.round(width / 2) : width
    flushSync(() =>
      root.render(
        <>
          <p className="sheet-title">{sentence || lab.question}</p>
          <div className="sheet-results">
            {needsTimeline && (
              <div style={{ width: chartWidth, minHeight: CHART_HEIGHT }}>
                {/* A paused chart is redrawn for every frame, however fast the frames follow each other. */}
                <LiveCharts
                  lab={lab}
                  rows={useComparison.getState().chart ? 'gain' : 'story'}
                  width={chartWidth}
                  height={CHART_HEIGHT}
                  playing={false}
                  zoomed={false}
                  selectedBy={selectedBy}
                />
              </div>
            )}
            {captions.length > 0 && <Captions captions={captions} frame={frame} />}
          </div>
        </>,
      ),
    )
  }
  const remove = (): void => {
    root.unmount()
    element.remove()
  }
  return { element, show, remove }
}
