import { useEffect, useMemo } from 'react'
import { type ListedLab, labGroups, listLabs } from '../../features/site/catalog/lab-list.ts'
import { useAllLabs } from '../../features/site/catalog/use-all-labs.ts'
import { CHECK_LINK, LABS_LINK, showSection } from '../../features/site/navigation/labs-link.ts'
import { PageBar } from '../../features/site/navigation/PageBar.tsx'
import { SymptomMenu } from '../../features/site/symptoms/SymptomMenu.tsx'
import { afterFirstPicture } from '../../ui/first-picture.ts'
import { lazyComponent } from '../../ui/lazy.tsx'
import { Hero } from './Hero.tsx'
import { ImportLine } from './ImportLine.tsx'
import { LabCard } from './LabCard.tsx'

const loadSearchBox = () => afterFirstPicture(() => import('../../features/site/search/SearchBox.tsx'))
const SearchBox = lazyComponent('The search', loadSearchBox, { fallback: <div className="filter">Loading…</div> })

/** Whether the catalog lacks the title and question of some lab, which must then be loaded to get them. */
const HAS_UNLISTED_LABS = listLabs([]).some(({ group }) => group === 'more')

/** The home page: a running lab, the two ways to start (learn, or check your own system), and the lab catalog. */
export default function Home() {
  const labs = useAllLabs(HAS_UNLISTED_LABS)
  const listed = useMemo(() => listLabs(labs), [labs])
  useEffect(() => {
    if (location.hash === LABS_LINK) showSection('labs')
    if (location.hash === CHECK_LINK) showSection('check')
  }, [])
  return (
    <div className="page home">
      <PageBar />
      <main id="main" tabIndex={-1}>
        <Hero listed={listed}>
          <search aria-labelledby="check">
            <header>
              <h2 id="check" tabIndex={-1}>
                Check your own system
              </h2>
              <SymptomMenu />
            </header>
            <SearchBox />
            <ImportLine />
          </search>
        </Hero>
        <div className="home-index">
          <section aria-labelledby="labs">
            <h2 id="labs" tabIndex={-1}>
              The labs
            </h2>
            <div className="chapters">
              {labGroups.map((group) => (
                <Chapter key={group.key} group={group} labs={listed.filter((entry) => entry.group === group.key)} />
              ))}
            </div>
          </section>
        </div>
      </main>
    </div>
  )
}

function Chapter({ group, labs }: { readonly group: (typeof labGroups)[number]; readonly labs: readonly ListedLab[] }) {
  if (labs.length === 0) return null
  return (
    <div className="chapter" data-chapter={group.key}>
      <h3 className={group.key === 'exercises' ? 'unseen' : undefined} data-hint={group.line}>
        {group.title}
      </h3>
      <ul>
        {labs.map((listed) => (
          <li key={listed.id}>
            <LabCard listed={listed} />
          </li>
        ))}
      </ul>
    </div>
  )
}
