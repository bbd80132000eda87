import { useEffect, useState } from 'react'
import { enterEvening } from '../../../state/page/evening.ts'
import { getHashQuery, replaceRoute } from '../../../state/routing/navigation.ts'
import { useProgress } from '../../../state/storage/progress.ts'
import { lazyComponent } from '../../../ui/lazy.tsx'
import { listEvening } from '../outline/evening.ts'

const waiting = <p className="starting">Loading…</p>
const Ending = lazyComponent('This page', () => import('./Ending.tsx'), { fallback: waiting })

/** The bare address enters the path at its first open item. Without one, or with a query, it shows the ending. */
export default function EveningPage() {
  const [query] = useState(() => new URLSearchParams(getHashQuery()))
  const [next] = useState(() =>
    query.has('end') || query.has('answer')
      ? undefined
      : listEvening(useProgress.getState()).find(({ isPassed }) => !isPassed),
  )
  useEffect(() => {
    if (!next) return
    enterEvening()
    replaceRoute(next.link)
  }, [next])
  return next ? waiting : <Ending packed={query.get('answer')} />
}
