import { Brand } from '../../features/site/navigation/Brand.tsx'

/** The frame of a page whose code is loading. `index.html` has the same markup. */
export function LoadingPage() {
  return (
    <div className="loading-page">
      <header className="top-bar">
        <Brand />
      </header>
      <main>
        <p className="starting">Loading…</p>
      </main>
    </div>
  )
}
