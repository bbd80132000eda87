import { listLabs } from '../../features/site/catalog/lab-list.ts'
import { useAllLabs } from '../../features/site/catalog/use-all-labs.ts'
import { PageBar } from '../../features/site/navigation/PageBar.tsx'
import { playLink } from '../../state/page/lab-links.ts'

interface LabNotFoundProps {
  readonly name: string
  /** IDs of labs with similar names. */
  readonly near: readonly string[]
}

/** The page for an unknown lab, with suggestions. */
export default function LabNotFound({ name, near }: LabNotFoundProps) {
  const labs = useAllLabs()
  const listed = listLabs(labs)
  const found = near.flatMap((id) => listed.filter((entry) => entry.id === id))
  return (
    <div className="page">
      <PageBar />
      <main id="main" className="text-page" tabIndex={-1}>
        <h1>There is no lab “{name}”</h1>
        <p>The link names a lab that this version does not have.</p>
        {found.length > 0 && (
          <>
            <h2>Did you mean</h2>
            <ul className="sentences">
              {found.map(({ id, title, question }) => (
                <li key={id}>
                  <a href={playLink(id)}>{title}</a>. {question}
                </li>
              ))}
            </ul>
          </>
        )}
        <p className="all-labs">
          <a href="#/">All labs</a>
        </p>
      </main>
    </div>
  )
}
