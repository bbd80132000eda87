import { ChevronRight, ChevronUp } from 'lucide-react'
import { useContext, useRef, useState } from 'react'
import { findTabDiagram, type ViewTab } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { PLAY } from '../../../../contract/play.ts'
import { useSize } from '../../../../view/use-width.ts'
import { LiveDiagram } from '../../../diagram/LiveDiagram.tsx'
import { DisplayedRunContext, useDisplayedRun } from '../../../state/session/displayed-run.ts'
import { useSession } from '../../../state/session/session.ts'
import { useScrollCue } from '../../../ui/use-scroll-cue.ts'
import { ActorMarker, TrackedMarker } from '../tracking/TrackedMarker.tsx'
import { LabView } from './LabView.tsx'

export const DEFAULT_SYSTEM_HEIGHT = 200

/** On a wider stage, in pixels, the system view is enlarged instead of stretched. */
const PICTURE_WIDTH = 840
const MAX_PICTURE_SCALE = 1.5
const SCENE_SHARE = 0.54
const NATURAL_SCENE_HEIGHT = 220
/** How far the label of a tracked request extends below the picture. */
const TRACKED_LABEL_HEIGHT = 22

/** The least height at which a picture is complete in the compact form that lessons use. */
const COMPACT_HEIGHT = 140

/** Prefers the compact picture to none where a tall diagram leaves only `room` pixels. */
function choosePicture({ layout }: AnyLab, room: number): { systemHeight: number; isCompact: boolean } {
  const usual = layout.systemHeight ?? DEFAULT_SYSTEM_HEIGHT
  const isCompact = room < usual && room >= COMPACT_HEIGHT
  return { systemHeight: isCompact ? Math.floor(room) : usual, isCompact }
}

interface OverviewProps {
  readonly lab: AnyLab
  readonly tab: ViewTab
  readonly natural: boolean
  readonly brief?: boolean | undefined
  readonly maps: boolean
  readonly caption: React.ReactNode
}

/**
 * The system view and the mechanism's diagram. The system view collapses when the diagram would become illegible.
 * If the user expands it anyway, the Overview scrolls.
 */
export function Overview({ lab, tab, natural, brief = false, maps, caption }: OverviewProps) {
  const root = useRef<HTMLDivElement>(null)
  const [width, height] = useSize(root)
  const diagramPane = useRef<HTMLDivElement>(null)
  useScrollCue(diagramPane, brief)
  const [needed, setNeeded] = useState({ min: 0, preferred: 0 })
  const [override, setOverride] = useState<boolean>()
  const diagram = useDisplayedRun(({ frame }) => findTabDiagram(lab, tab, frame?.params))
  const isRunB = useContext(DisplayedRunContext) !== useSession
  const isPlay = useSession(({ preset }) => preset === PLAY)
  const { systemHeight, isCompact } = choosePicture(lab, isPlay && !natural ? height - needed.min : Infinity)
  const hasSystemView = lab.views?.some(({ key }) => key === tab.key)
  const open = hasSystemView && (override ?? (natural || height >= systemHeight + needed.min))
  const spare = natural ? 0 : Math.max(0, height - systemHeight - needed.preferred)
  const sceneHeight = natural
    ? Math.max(systemHeight, NATURAL_SCENE_HEIGHT)
    : Math.max(systemHeight, Math.min(Math.round(height * SCENE_SHARE), height - needed.min))
  const { pictureHeight, pictureStyle } = lab.layout.isScene
    ? { pictureHeight: sceneHeight, pictureStyle: { height: sceneHeight } }
    : fitPicture(systemHeight, width, spare)
  const diagramSlack = Math.max(0, height - pictureHeight - needed.min)
  const marginBottom = lab.play?.sendOne && !natural ? Math.min(TRACKED_LABEL_HEIGHT, diagramSlack) : undefined
  const Chevron = open ? ChevronUp : ChevronRight
  const heights = { '--diagram-height': `${needed.min}px`, '--system-height': `${pictureHeight}px` }
  return (
    <div ref={root} className="overview" style={heights as React.CSSProperties}>
      {hasSystemView && (
        <div
          className="overview-system"
          data-compact={isCompact}
          style={open ? { height: pictureHeight, marginBottom } : undefined}
        >
          {(!open || override) && (
            <button
              type="button"
              className="disclosure"
              data-picture="out"
              aria-expanded={open}
              onClick={() => setOverride(!open)}
            >
              <Chevron size={15} strokeWidth={1.75} aria-hidden />
              <span className={open ? 'unseen' : undefined}>System view</span>
            </button>
          )}
          {open && (
            // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard
            <div className="view-pane" tabIndex={0} style={pictureStyle}>
              <LabView lab={lab} view={tab.key} maps={maps} compact={isCompact} />
            </div>
          )}
          <ActorMarker />
          {!isRunB && lab.play?.sendOne && <TrackedMarker noun={lab.play.sendOne.noun} />}
        </div>
      )}
      <div
        ref={diagramPane}
        className="view-pane overview-diagram"
        data-kind="diagram"
        data-follows-state={brief || undefined}
        style={{ minHeight: open && !brief ? needed.min : 0 }}
      >
        {diagram && (
          <LiveDiagram
            lab={lab}
            name={diagram}
            compact
            natural={natural && !brief}
            steady={brief}
            idle={isRunB}
            onHeights={setNeeded}
          />
        )}
      </div>
      {caption}
    </div>
  )
}

function fitPicture(
  systemHeight: number,
  width: number,
  spare: number,
): { pictureHeight: number; pictureStyle: React.CSSProperties } {
  const scale = Math.max(1, Math.min(width / PICTURE_WIDTH, 1 + spare / 2 / systemHeight, MAX_PICTURE_SCALE))
  // The system view takes half of the spare height. Its content grows by at most a quarter, and the rest surrounds it.
  const content = Math.min(systemHeight + spare / 2, 1.25 * scale * systemHeight)
  const margin = Math.floor((systemHeight + spare / 2 - content) / 3)
  const pictureHeight = Math.floor(content) + 2 * margin
  const pictureStyle = {
    top: margin,
    height: Math.floor(content / scale),
    ...(scale > 1 && { width: width / scale, scale: String(scale) }),
  }
  return { pictureHeight, pictureStyle }
}
