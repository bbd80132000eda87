import { ArrowRight, History, Network, Shuffle } from 'lucide-react'
import { formatTimestamp } from '../../../base/units.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { labIds } from '../../../labs/catalog.ts'
import type { ListedLab } from '../../features/catalog/lab-list.ts'
import { resumeRun } from '../../state/navigation.ts'
import { useProgress } from '../../state/progress.ts'
import { openPreset } from '../../state/run.ts'
import { useSession } from '../../state/session.ts'
import { SYSTEM } from '../../state/system.ts'
import { afterFirstPicture } from '../../ui/first-picture.ts'
import { lazyComponent } from '../../ui/lazy.tsx'

const SearchBox = lazyComponent(
  'The search',
  () => afterFirstPicture(() => import('../../features/search/SearchBox.tsx')),
  {
    fallback: <div className="filter" />,
  },
)
const Showcase = lazyComponent('This run', () => import('./Showcase.tsx'))

/** The top of the home page: tagline, search and a running lab. */
export function Hero({ listed }: { readonly listed: readonly ListedLab[] }) {
  const lab = useSession((state) => state.lab)
  // A lab's bare route opens its saved step.
  const next = useProgress(({ labs }) => labIds.find((id) => !labs[id]?.tourDone))
  return (
    <section className="hero">
      <div className="hero-words">
        <h1>See how distributed systems behave</h1>
        <p>
          Take a backend down, raise the load, and watch circuit breakers, locks and autoscalers respond in live
          diagrams. Then write your own in TypeScript.
        </p>
        <search>
          <SearchBox />
        </search>
        <div className="hero-buttons">
          <a className="button primary large start-here" href={`#/${next ?? 'course'}`}>
            Start here <ArrowRight size={16} strokeWidth={1.75} aria-hidden />
          </a>
          {lab && (
            <a className="button large" href={`#/${lab.id}`}>
              Open this lab
            </a>
          )}
          {lab && (
            <button type="button" className="button large" onClick={() => openAnother(listed, lab)}>
              <Shuffle size={16} strokeWidth={1.75} aria-hidden /> Show another
            </button>
          )}
          <a className="button large" href="#/system">
            <Network size={16} strokeWidth={1.75} aria-hidden /> Build your own system
          </a>
        </div>
        <Continue listed={listed} />
      </div>
      <div className="showcase">{lab && <Showcase key={lab.id} lab={lab} />}</div>
    </section>
  )
}

/** Shows the next lab, or the next preset while only one lab has loaded. */
function openAnother(listed: readonly ListedLab[], lab: AnyLab): void {
  const labs = listed.flatMap((entry) => (entry.lab ? [entry.lab] : []))
  const next = labs[(labs.indexOf(lab) + 1) % labs.length] ?? lab
  const { preset } = useSession.getState()
  const keys = lab.presets.map(({ key }) => key)
  void openPreset(next, next === lab ? keys[(keys.indexOf(preset ?? '') + 1) % keys.length] : next.layout.openingPreset)
}

function Continue({ listed }: { readonly listed: readonly ListedLab[] }) {
  const left = useProgress((state) => state.left)
  const title = left.lab === SYSTEM ? 'System builder' : listed.find(({ id }) => id === left.lab)?.title
  if (!title) return null
  return (
    <p className="continue">
      <History size={16} strokeWidth={1.75} aria-hidden />
      <span>
        You were in <strong>{title}</strong>, at <span className="tabular">{formatTimestamp(left.at)}</span>
      </span>
      <button
        type="button"
        className="button plain"
        onClick={() => resumeRun(left.lab, { run: left.link, playing: false, speed: 1 })}
      >
        Continue
      </button>
    </p>
  )
}
