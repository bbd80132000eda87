import { useSyncExternalStore } from 'react'

const mediaQuery = typeof matchMedia === 'undefined' ? undefined : matchMedia('(prefers-reduced-motion: reduce)')

const isReduced = (): boolean => mediaQuery?.matches ?? false

const subscribe = (changed: () => void) => {
  mediaQuery?.addEventListener('change', changed)
  return () => mediaQuery?.removeEventListener('change', changed)
}

/** Returns true if the user prefers reduced motion. Lanes then show a rate instead of moving markers. */
export const useReducedMotion = (): boolean => useSyncExternalStore(subscribe, isReduced, isReduced)
