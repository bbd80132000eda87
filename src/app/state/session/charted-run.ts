import { useContext } from 'react'
import { createStore, type StoreApi, useStore } from 'zustand'
import { DisplayedRunContext } from './displayed-run.ts'
import { type Session, selectOwner } from './session.ts'

let isLagging = false

export const doChartsLag = (): boolean => isLagging

/** On a slow device, charts get samples less often. They and the seek bar then skip the playback steps that bring no samples. */
export function letChartsLag(lags: boolean): void {
  isLagging = lags
}

const isPlainStep = (run: Session, before: Session): boolean =>
  run.playing && run.frame !== before.frame && run.detail === before.detail && selectOwner(run) !== 'clip'

const followers = new WeakMap<StoreApi<Session>, StoreApi<Session>>()

/** Returns a copy of a run's store that skips playback steps without new samples. Any other change updates it. */
export function followRun(run: StoreApi<Session>): StoreApi<Session> {
  const known = followers.get(run)
  if (known) return known
  const follower = createStore<Session>(() => run.getState())
  // An earlier listener may have changed the run again, so the argument can be out of date.
  run.subscribe((state, before) => (isLagging && isPlainStep(state, before)) || follower.setState(run.getState(), true))
  followers.set(run, follower)
  return follower
}

/** Selects from the run that this subtree displays, as of its charts' latest redraw. */
export function useChartedRun<Value>(selector: (state: Session) => Value): Value {
  return useStore(followRun(useContext(DisplayedRunContext)), selector)
}
