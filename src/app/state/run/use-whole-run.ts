import { useEffect } from 'react'
import { useSession } from '../session/session.ts'
import { refreshFrameDetail } from './simulation-connection.ts'

/** Makes the charts show the whole run instead of following playback. */
export function useFullRunChartRange(whole: boolean): void {
  useEffect(() => {
    useSession.setState({ whole })
    refreshFrameDetail()
    return () => useSession.setState({ whole: false })
  }, [whole])
}
