import { createContext, useContext } from 'react'
import { useShallow } from 'zustand/react/shallow'
import type { ParamValues } from '../../../contract/param.ts'
import { type Session, useSession } from './session.ts'

/** The store of the run that a subtree displays. A comparison overrides it for the other run. */
export const DisplayedRunContext = createContext<typeof useSession>(useSession)

/** Selects from the run that this subtree displays. */
export function useDisplayedRun<Value>(selector: (state: Session) => Value): Value {
  return useContext(DisplayedRunContext)(selector)
}

/** Selects a list from the displayed run. It stays the same from frame to frame until one of its values changes. */
export const useDisplayedValues = <List>(selector: (state: Session) => List): List =>
  useDisplayedRun(useShallow(selector))

const selectShownParams = ({ frame }: Session): ParamValues | undefined => frame?.params

/** The first run's settings, whichever run this subtree displays. */
export const useShownParams = (): ParamValues | undefined => useSession(useShallow(selectShownParams))

/** The displayed run's settings. The object stays the same from frame to frame until a value changes. */
export const useDisplayedParams = (): ParamValues | undefined => useDisplayedRun(useShallow(selectShownParams))
