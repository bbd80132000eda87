import './glossary.css'
import { useState } from 'react'
import { getHashQuery } from '../../../state/routing/navigation.ts'
import { listLabs } from '../catalog/lab-list.ts'
import { useAllLabs } from '../catalog/use-all-labs.ts'
import { PageBar } from '../navigation/PageBar.tsx'
import { glossaryTerms } from './glossary-terms.ts'

/** The glossary page, with links to the labs that demonstrate each term. */
export default function Glossary() {
  const listed = listLabs(useAllLabs())
  const [typed, setTyped] = useState(() => new URLSearchParams(getHashQuery()).get('term') ?? '')
  const word = typed.trim().toLowerCase()
  const shown = glossaryTerms.filter(({ term, text, also }) =>
    [term, text, ...(also ?? [])].join(' ').toLowerCase().includes(word),
  )
  return (
    <div className="page">
      <PageBar />
      <main id="main" className="text-page" tabIndex={-1}>
        <h1>Glossary</h1>
        <p>Definitions of the technical terms used in the labs.</p>
        <label className="filter">
          <span className="unseen">Filter terms</span>
          <input
            type="search"
            placeholder={`Filter ${glossaryTerms.length} terms`}
            value={typed}
            onChange={(event) => setTyped(event.target.value)}
          />
        </label>
        <dl className="terms">
          {shown.map(({ term, text, labs }) => (
            <div key={term}>
              <dt>{term}</dt>
              <dd>
                {text}{' '}
                {listed
                  .filter(({ id }) => labs.includes(id))
                  .map(({ id, title }) => (
                    <a key={id} href={`#/${id}`}>
                      {title}
                    </a>
                  ))}
              </dd>
            </div>
          ))}
        </dl>
        {shown.length === 0 && <p>No term matches.</p>}
      </main>
    </div>
  )
}
