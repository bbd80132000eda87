import './present.css'
import { useEffect, useRef, useState } from 'react'
import { useSize } from '../../../../view/use-width.ts'
import { ReadOnlyContext } from '../../../diagram/LiveDiagram.tsx'
import { describeScreen } from '../../../state/lecture/announcement.ts'
import type { Lecture } from '../../../state/lecture/lecture.ts'
import type { LecturePlayer } from '../../../state/lecture/player.ts'
import type { Slide } from '../../../state/lecture/slide.ts'
import { selectSlide, useLecture } from '../../../state/lecture/store.ts'
import { setNoticeDock } from '../../../state/page/notice-dock.ts'
import { LoadError } from '../../../ui/LoadError.tsx'
import { BeatSlide } from './BeatSlide.tsx'
import { CodeCover, Handover } from './Handover.tsx'
import { RunSlide } from './RunSlide.tsx'
import { SlideBar } from './SlideBar.tsx'
import { StepSlide } from './StepSlide.tsx'
import { useRemote, useTaps } from './use-remote.ts'

/** A slide is laid out at this height in pixels and then scaled, so that 11 px text is 2.3% of the screen. */
const SLIDE_HEIGHT = 476
/** Scaling is limited so that the layout is at least this wide, which a 4:3 projector just is. */
const MIN_WIDTH = 630

/** The whole screen: the present slide, its bar, and what covers them. */
export function Screen({ lecture }: { readonly lecture: Lecture }) {
  const { player } = lecture
  const screen = useRef<HTMLDivElement>(null)
  const [width, height] = useSize(screen)
  const scale = Math.max(1, Math.min(height / SLIDE_HEIGHT, width / MIN_WIDTH))
  const slide = useLecture(selectSlide)
  const status = useLecture((state) => state.status)
  const cover = useLecture((state) => state.cover)
  const announcement = useLecture(describeScreen)
  // A tooltip under a resting pointer would cover every later slide.
  const [showsHints, showHints] = useState(true)
  useEffect(() => useLecture.subscribe(() => showHints(false)), [])
  useRemote(lecture)
  return (
    <div
      ref={screen}
      className="present"
      data-hints={showsHints}
      onPointerMove={() => showHints(true)}
      onFocusCapture={() => showHints(true)}
      {...useTaps(player)}
    >
      <main
        id="main"
        className="slide"
        tabIndex={-1}
        aria-label="Presentation"
        data-kind={slide?.kind === 'step' ? slide.role : slide?.kind}
        data-status={status}
        style={{ '--scale': scale } as React.CSSProperties}
      >
        <ReadOnlyContext value>
          {slide ? <Content slide={slide} player={player} /> : <p className="starting">Loading…</p>}
        </ReadOnlyContext>
        <SlideBar lecture={lecture} />
        <div ref={setNoticeDock} className="slide-notices" />
        {cover === 'code' && <CodeCover />}
        <p className="unseen" role="status">
          {announcement}
        </p>
      </main>
      {cover === 'blank' && <div className="slide-blank" />}
    </div>
  )
}

function Content({ slide, player }: { readonly slide: Slide; readonly player: LecturePlayer }) {
  const failure = useLecture((state) => state.failure)
  if (failure)
    return (
      <div className="slide-failure">
        <LoadError what="This slide" failure={failure} onRetry={() => player.jump(useLecture.getState().index)} />
      </div>
    )
  switch (slide.kind) {
    case 'step':
      return <StepSlide slide={slide} player={player} />
    case 'beat':
      return <BeatSlide slide={slide} />
    case 'run':
      return <RunSlide slide={slide} player={player} />
    case 'handover':
      return <Handover slide={slide} />
  }
}
