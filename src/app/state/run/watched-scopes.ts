import { useEffect } from 'react'
import { useSession } from '../session/session.ts'
import { refreshFrameDetail } from './simulation-connection.ts'

/**
 * Asks the worker for the diagrams and chart data of these scopes while the calling component is mounted. Live
 * diagrams and charts do this themselves.
 */
export function useWatchedScope(...scopes: readonly (string | undefined)[]): void {
  const key = [...new Set(scopes.flatMap((scope) => scope ?? []))].join()
  useEffect(() => {
    if (key === '') return undefined
    const own = key.split(',')
    useSession.setState((state) => ({ scopes: [...state.scopes, ...own] }))
    refreshFrameDetail()
    return () =>
      useSession.setState((state) => ({
        scopes: own.reduce((left, scope) => left.toSpliced(left.indexOf(scope), 1), state.scopes),
      }))
  }, [key])
}
