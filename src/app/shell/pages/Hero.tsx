import { ArrowRight, History } from 'lucide-react'
import { formatTimestamp } from '../../../base/units.ts'
import { runsDesign } from '../../../contract/derive.ts'
import { labIds } from '../../../labs/catalog.ts'
import type { ListedLab } from '../../features/site/catalog/lab-list.ts'
import { EVENING_LABS, EVENING_LINK } from '../../state/page/evening.ts'
import { playLink } from '../../state/page/lab-links.ts'
import { resumeRun } from '../../state/routing/navigation.ts'
import { useSession } from '../../state/session/session.ts'
import { SYSTEM } from '../../state/session/system.ts'
import { usePreferences } from '../../state/storage/preferences.ts'
import { useProgress } from '../../state/storage/progress.ts'
import { lazyComponent } from '../../ui/lazy.tsx'

/** The frame of `Showcase`, in which the poster's diagram waits for the live one. */
const showcasePlaceholder = (
  <>
    <header />
    <div className="showcase-picture">
      <p className="starting">Loading…</p>
    </div>
    <div className="showcase-diagram" />
    <div className="caption" />
  </>
)
const Showcase = lazyComponent('This run', () => import('./Showcase.tsx'), { fallback: showcasePlaceholder })
const CONTINUE = 'Continue the course'
const EveningLabel = lazyComponent('Your place', () => import('../../features/course/contents/EveningLabel.tsx'), {
  fallback: CONTINUE,
  frame: () => CONTINUE,
})

interface HeroProps {
  readonly listed: readonly ListedLab[]
  /**
   * The section for checking the user's own system. It goes below the introduction or, on a narrow page, below the
   * demo.
   */
  readonly children: React.ReactNode
}

/** The top of the home page: what Setpoint is, the ways into the playground and the course, and a system to break. */
export function Hero({ listed, children }: HeroProps) {
  // The session keeps the previous page's lab until the home page's demo lab has loaded, so check which one it has.
  const lab = useSession(({ lab }) => (lab && lab.id === labIds[0] && !runsDesign(lab) ? lab : undefined))
  return (
    <section className="hero">
      <div className="hero-words">
        <h1>See how distributed systems behave</h1>
        <h2>Learn</h2>
        <p>
          Break a running system, and watch circuit breakers, locks and autoscalers respond in live diagrams. Then write
          your own in TypeScript.
        </p>
        <div className="hero-buttons">
          <PlaygroundButton listed={listed} />
          <EveningButton />
        </div>
        <p className="hero-note">
          <span id="evening">The course teaches four mechanisms in one evening.</span> Already know them?{' '}
          <a href="#/drill">Take an on-call drill</a>.
        </p>
        <LastRun listed={listed} />
      </div>
      <section className="showcase" aria-label="A running circuit breaker">
        {lab ? <Showcase lab={lab} /> : showcasePlaceholder}
      </section>
      {children}
    </section>
  )
}

/** Opens the first lab, or resumes at the first one whose guide is not finished. */
function PlaygroundButton({ listed }: Pick<HeroProps, 'listed'>) {
  const progress = useProgress((state) => state.labs)
  const labs = listed.filter(({ id }) => labIds.includes(id))
  const isFinished = ({ id }: ListedLab): boolean => progress[id]?.guideDone === true
  const next = labs.some(isFinished) ? labs.find((lab) => !isFinished(lab)) : undefined
  return (
    <a className="button primary large" href={playLink(next?.id ?? labIds[0] ?? '')}>
      {next ? `Next: ${next.title}` : 'Open the playground'} <ArrowRight size={16} strokeWidth={1.75} aria-hidden />
    </a>
  )
}

function EveningButton() {
  const hasBegun = useProgress(({ labs }) => {
    const { tourStep = -1, tourDone } = labs[EVENING_LABS[0].lab] ?? {}
    return tourStep >= 0 || tourDone
  })
  const hasEntered = usePreferences((state) => state.eveningStop !== undefined)
  return (
    <a className="button large" href={EVENING_LINK} aria-describedby="evening">
      {hasBegun || hasEntered ? <EveningLabel /> : 'Start the course'}
    </a>
  )
}

/** The way back to the last run. One of the evening's runs is reached through the evening's own button. */
function LastRun({ listed }: { readonly listed: readonly ListedLab[] }) {
  const left = useProgress((state) => state.left)
  const title = left.lab === SYSTEM ? 'System builder' : listed.find(({ id }) => id === left.lab)?.title
  const isInEvening = usePreferences((state) => state.evening) && EVENING_LABS.some(({ lab }) => lab === left.lab)
  if (!title || isInEvening) return null
  return (
    <p className="continue">
      <History size={16} strokeWidth={1.75} aria-hidden />
      <span>
        You were in <strong>{title}</strong>, at <span className="tabular">{formatTimestamp(left.at)}</span>
      </span>
      <button
        type="button"
        className="button plain"
        onClick={() => resumeRun(left.lab, { run: left.link, playing: false, speed: 1, received: left.received })}
      >
        Reopen
      </button>
    </p>
  )
}
