import { useEffect } from 'react'
import { refresh } from './run.ts'
import { useSession } from './session.ts'

/** Has the charts show the whole run instead of following the clock. */
export function useWholeRun(whole: boolean): void {
  useEffect(() => {
    useSession.setState({ whole })
    refresh()
    return () => useSession.setState({ whole: false })
  }, [whole])
}
