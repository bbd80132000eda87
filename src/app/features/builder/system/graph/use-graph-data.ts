import { useContext, useEffect, useState } from 'react'
import type { Millis } from '../../../../../base/units.ts'
import { specOf } from '../../../../../contract/derive.ts'
import type { GraphData } from '../../../../../system/view-data.ts'
import { DisplayedRunContext } from '../../../../state/session/displayed-run.ts'

/** Minimum time between updates during playback, so that the figures can be read. */
const UPDATE_INTERVAL: Millis = 200

/** A graph, and the text of the system that it shows. */
interface ShownSystem {
  readonly data: GraphData
  readonly text: string
}

/** Returns the displayed run's graph and text. The previous ones stay while an edited system starts. */
export function useShownSystem(view: string): ShownSystem | undefined {
  const run = useContext(DisplayedRunContext)
  const [shown, setShown] = useState<ShownSystem>()
  useEffect(() => {
    let last: (ShownSystem & { readonly wall: Millis }) | undefined
    const update = (): void => {
      const { frame, playing } = run.getState()
      if (frame?.view?.key !== view) return
      const next = { data: frame.view.data as GraphData, text: specOf(frame.scenario.params), wall: performance.now() }
      if (next.text === last?.text && (next.data === last.data || (playing && next.wall - last.wall < UPDATE_INTERVAL)))
        return
      last = next
      setShown(next)
    }
    update()
    return run.subscribe(update)
  }, [run, view])
  return shown
}

export const useGraphData = (view: string): GraphData | undefined => useShownSystem(view)?.data
