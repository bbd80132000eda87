import { useEffect } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { fetchLabs, useLoadedLabs } from '../../../state/session/loaded-labs.ts'
import { whenIdle } from '../../../ui/when-idle.ts'

/** Returns the loaded labs, and loads the rest when the browser is idle. */
export function useAllLabs(): readonly AnyLab[] {
  const labs = useLoadedLabs((state) => state.labs)
  useEffect(() => {
    // A failed load is retried and reported when that lab is opened.
    whenIdle(() => void fetchLabs().catch(() => undefined))
  }, [])
  return labs
}
