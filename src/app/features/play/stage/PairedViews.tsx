import './without.css'
import { useContext, useRef, useState } from 'react'
import { DESIGN } from '../../../../contract/design/design-slot.ts'
import { findTabDiagram, type ViewTab } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { ShowsTotalsContext } from '../../../../view/Total.tsx'
import { LiveDiagram } from '../../../diagram/LiveDiagram.tsx'
import type { PhoneFigure } from '../../../state/page/panels.ts'
import { useBaselineRun } from '../../../state/run/baseline-store.ts'
import type { Pairing } from '../../../state/run/compare.ts'
import { useRunWithout } from '../../../state/run/paired-run.ts'
import { DisplayedRunContext, useDisplayedRun } from '../../../state/session/displayed-run.ts'
import { useIsInWalkthrough, useSession } from '../../../state/session/session.ts'
import { Quantities } from '../../../ui/Emphasis.tsx'
import { useNarratedNote } from '../../../ui/narrated-notes.ts'
import { toRem, useScaledSize } from '../../../ui/text-scale.ts'
import { useScrollCue } from '../../../ui/use-scroll-cue.ts'
import { ActorMarker, TrackedMarker } from '../tracking/TrackedMarker.tsx'
import { Catch } from '../tuning/Catch.tsx'
import { RunTitle } from '../tuning/RunTitle.tsx'
import { KeepButton } from '../tuning/TuningSwitch.tsx'
import {
  arrangeFigures,
  COMPACT_HEIGHT,
  DEFAULT_SYSTEM_HEIGHT,
  findDesignColumns,
  TITLE_HEIGHT,
} from './arrangement.ts'
import { LabView, UNTOUCHABLE } from './LabView.tsx'
import { USUAL_DIAGRAM } from './Overview.tsx'
import { usePairTitles } from './use-pair-titles.ts'
import { TabView } from './Views.tsx'

/** The height in pixels of a view other than the system's picture. */
const VIEW_HEIGHT = 380
/** The least width, in pixels, of two pictures side by side. */
const TWO_PICTURES_WIDTH = 621
/** In a lower stage, in pixels, the verdict takes the caption's place. */
const MIN_CAPTION_HEIGHT = 570

export interface PairedViewsProps {
  readonly pairing: Pairing
  readonly lab: AnyLab
  readonly tab: ViewTab
  /** The views set their own height, for a page that scrolls. */
  readonly natural: boolean
  /** The part of the Overview that a phone shows. */
  readonly figure?: PhoneFigure | undefined
  /** Play's caption, which follows the verdict. */
  readonly caption?: React.ReactNode
}

/** The pictures of the user's run and the one beside it, what they show, and the mechanism's diagram. */
export default function PairedViews({ pairing, lab, tab, natural, figure, caption }: PairedViewsProps) {
  const { name, own: ownTitle, other: otherTitle } = usePairTitles(lab)
  // A walkthrough has its own sentence, which is about the two pictures.
  const isInWalkthrough = useIsInWalkthrough()
  const diagram = useSession(({ frame }) =>
    tab.kind === 'overview' && !(isInWalkthrough && (figure ?? 'picture') === 'picture')
      ? findTabDiagram(lab, tab, frame?.params, frame?.highlight)
      : undefined,
  )
  const [needed, setNeeded] = useState(USUAL_DIAGRAM)
  const root = useRef<HTMLDivElement>(null)
  const figures = useRef<HTMLDivElement>(null)
  const [, stageHeight] = useScaledSize(root)
  const [width, height] = useScaledSize(figures)
  useScrollCue(figures)
  const hasPictures = tab.kind === 'overview' || tab.kind === 'custom'
  const usual = tab.kind === 'custom' ? VIEW_HEIGHT : (lab.layout.systemHeight ?? DEFAULT_SYSTEM_HEIGHT)
  const least = TITLE_HEIGHT + (natural || tab.kind === 'custom' ? usual : COMPACT_HEIGHT)
  const space = {
    width,
    height,
    needed: 2 * least + needed.min,
    figure,
    design: diagram === DESIGN ? needed : undefined,
  }
  const arrangement = natural || !diagram ? 'column' : arrangeFigures(space)
  const fitsAll =
    arrangement === 'row' || natural || height >= 2 * least + (diagram && arrangement === 'column' ? needed.min : 0)
  // The diagram gives way if the second picture would otherwise be out of view. A phone's tabs choose between them.
  const omitsDiagram = !fitsAll && !figure && width < TWO_PICTURES_WIDTH && height >= 2 * least
  const isStack = fitsAll || omitsDiagram
  const rows = isStack && width < TWO_PICTURES_WIDTH ? 2 : 1
  const style = {
    '--diagram-height': toRem(needed.min),
    '--row-columns': findDesignColumns(space),
    '--least-height': toRem(least),
    '--usual-height': toRem(rows * (usual + TITLE_HEIGHT)),
  } as React.CSSProperties
  const isTuning = pairing === 'before'
  const isShort = !natural && stageHeight < MIN_CAPTION_HEIGHT
  const own = (
    <Picture lab={lab} tab={tab} usual={usual} title={isTuning ? <RunTitle lab={lab} run="After" /> : ownTitle} />
  )
  const other = (
    <DisplayedRunContext value={useBaselineRun}>
      <Picture lab={lab} tab={tab} usual={usual} title={isTuning ? <RunTitle lab={lab} run="Before" /> : otherTitle} />
    </DisplayedRunContext>
  )
  return (
    <div
      ref={root}
      className="without"
      data-kind={tab.kind}
      data-fitted={!natural && caption !== undefined}
      style={style}
    >
      <div ref={figures} className="paired-figures" data-arrangement={arrangement}>
        <ShowsTotalsContext value={!isTuning}>
          {hasPictures ? (
            <div className="without-pictures" data-wraps={isStack}>
              {isTuning && other}
              {own}
              {!isTuning && other}
            </div>
          ) : (
            <TabView lab={lab} tab={tab} natural={natural} offersExample />
          )}
          {diagram && !omitsDiagram && (
            <div className="tab-view without-diagram" data-natural={natural} style={{ minHeight: toRem(needed.min) }}>
              <div className="view-pane overview-diagram" data-kind="diagram">
                <LiveDiagram
                  lab={lab}
                  name={diagram}
                  compact
                  natural={natural}
                  steady={figure !== undefined}
                  onHeights={setNeeded}
                />
              </div>
            </div>
          )}
        </ShowsTotalsContext>
      </div>
      {/* A caption can cite the run's totals, so Tune's verdict always takes its place. */}
      {!isInWalkthrough && (
        <div className="paired-footer" data-short={isShort} data-replaces-caption={isShort || isTuning}>
          <div className="paired-verdict">
            {isTuning ? (
              <Catch lab={lab}>{caption && <KeepButton />}</Catch>
            ) : (
              <Account lab={lab} waiting={`Replaying your run without ${name}`} />
            )}
          </div>
          {caption && <div className="paired-caption">{caption}</div>}
        </div>
      )}
    </div>
  )
}

interface PictureProps extends Pick<PairedViewsProps, 'lab' | 'tab'> {
  /** The height, in pixels, below which the picture takes its compact form. */
  readonly usual: number
  readonly title: React.ReactNode
}

function Picture({ lab, tab, usual, title }: PictureProps) {
  const root = useRef<HTMLElement>(null)
  const [, height] = useScaledSize(root)
  const compact = tab.kind === 'overview' && height < usual + TITLE_HEIGHT
  const isOwn = useContext(DisplayedRunContext) === useSession
  const isBehind = useDisplayedRun((state) => state.catchingUp)
  const caption = useDisplayedRun(({ frame }) => (isOwn ? undefined : frame?.caption.text))
  return (
    <figure ref={root} className="without-picture" aria-busy={isBehind}>
      <figcaption>{title}</figcaption>
      {isBehind && <p className="catching-up">Catching up…</p>}
      {/* The second picture has no controls or landmarks of its own, so its caption describes it. */}
      {caption && <p className="unseen">{caption.replaceAll('**', '')}</p>}
      <div className="overview-system" data-compact={compact}>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard */}
        <div className="view-pane scaled" tabIndex={0} inert={!isOwn}>
          <LabView
            lab={lab}
            view={tab.key}
            maps={false}
            compact={compact}
            paired
            {...(!isOwn && { controls: UNTOUCHABLE })}
          />
        </div>
        {isOwn && <ActorMarker />}
        {isOwn && lab.play?.sendOne && <TrackedMarker noun={lab.play.sendOne.noun} />}
      </div>
    </figure>
  )
}

/** Screen readers hear the sentence at a pause. Its figures change during playback, so then they hear each new verdict. */
function Account({ lab, waiting }: { readonly lab: AnyLab; readonly waiting: string }) {
  const account = useRunWithout(lab)
  const share = useBaselineRun(({ frame }) => frame?.underway?.share)
  const playing = useSession((state) => state.playing)
  const [verdict, setVerdict] = useState(account)
  if (account?.kind !== verdict?.kind) setVerdict(account)
  useNarratedNote('comparison', (playing ? verdict : account)?.text)
  return (
    <p className="without-account" data-kind={account?.kind}>
      <span>
        <Quantities text={account?.text ?? `${waiting}…`} />
      </span>
      {!account && share !== undefined && <progress aria-label={waiting} value={share} />}
    </p>
  )
}
