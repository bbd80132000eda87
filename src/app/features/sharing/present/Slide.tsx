import './present.css'
import { Maximize, X } from 'lucide-react'
import { type MouseEvent, type ReactNode, useEffect, useRef } from 'react'
import { useSize } from '../../../../view/use-width.ts'
import { useSession } from '../../../state/session/session.ts'
import { hasUserExitedFullScreen, setFullScreen } from '../../../ui/full-screen.ts'
import { IconButton } from '../../../ui/IconButton.tsx'
import { FaultButton } from '../../play/playback/FaultButton.tsx'
import { RunProgress } from '../../play/playback/RunProgress.tsx'
import SeekBar from '../../play/playback/SeekBar.tsx'
import { Clock, PlayButton } from '../../play/playback/Transport.tsx'
import { RunFigure } from '../../play/stage/Figure.tsx'
import { MoreViewsMenu } from '../../play/stage/ViewMenus.tsx'
import { RunQrCode } from './QrCode.tsx'

/** The slide is laid out at this height and scaled up, so 11 px text becomes 18 px at 1080p. */
const HEIGHT = 658
/** Scaling is limited so that the layout is at least this wide. */
const MIN_WIDTH = 860

interface SlideProps {
  readonly onLeave: () => void
  /** Replaces the figure while the run is loading or after it failed to open. */
  readonly placeholder?: ReactNode
  /** Bookmark navigation buttons. */
  readonly children?: ReactNode
}

/** The presentation layout, scaled to the window's height. */
export default function Slide({ onLeave, placeholder, children }: SlideProps) {
  const lab = useSession((state) => state.lab)
  const screen = useRef<HTMLDivElement>(null)
  const [width, height] = useSize(screen)
  const scale = Math.max(1, Math.min(height / HEIGHT, width / MIN_WIDTH))
  useExitOnEscape(onLeave)
  // Clicks must not move focus, so that Space and the arrow keys keep controlling the presentation.
  const preventFocus = (event: MouseEvent): void => {
    if (event.target instanceof Element && event.target.closest('button, [role="slider"]')) event.preventDefault()
  }
  return (
    <div ref={screen} className="present" onMouseDownCapture={preventFocus}>
      <div className="slide" style={{ width: `${100 / scale}%`, height: `${100 / scale}%`, scale }}>
        {placeholder || !lab ? (
          <main id="main" className="figure">
            {placeholder}
          </main>
        ) : (
          <RunFigure key={lab.id} lab={lab}>
            <RunQrCode />
          </RunFigure>
        )}

        <section className="slide-dock" aria-label="Playback">
          <RunProgress />
          <PlayButton />
          {lab && <FaultButton lab={lab} />}
          {lab && <SeekBar lab={lab} compact editable={false} />}
          <Clock />
          {children}
          {lab && <MoreViewsMenu lab={lab} />}
          <IconButton label="Full screen" name="enlarge" icon={Maximize} onClick={() => void setFullScreen(true)} />
          <IconButton label="Exit presentation (Esc)" icon={X} onClick={onLeave} />
        </section>
      </div>
    </div>
  )
}

/**
 * Exits on Escape unless a dialog or menu is open. In full screen the browser consumes the key, so leaving full screen
 * exits too.
 */
function useExitOnEscape(leave: () => void): void {
  useEffect(() => {
    const aborter = new AbortController()
    const options = { signal: aborter.signal, capture: true }
    const escaped = (): void => {
      if (document.querySelector('dialog[open], [role="menu"]')) return
      // Some browsers report both the key and the end of full screen.
      aborter.abort()
      leave()
    }
    addEventListener('keydown', ({ key }) => key === 'Escape' && escaped(), options)
    addEventListener('fullscreenchange', () => hasUserExitedFullScreen() && escaped(), options)
    return () => {
      aborter.abort()
      // Stay in full screen if another presentation follows.
      if (!document.querySelector('.present') && !location.hash.startsWith('#/present')) void setFullScreen(false)
    }
  }, [leave])
}
