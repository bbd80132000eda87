import { useRef } from 'react'
import { useScrollCue } from './use-scroll-cue.ts'

/** A labelled region that shows when it has more content than fits, and that the keyboard can scroll. */
export function ScrollRegion(props: React.ComponentPropsWithoutRef<'section'>) {
  const region = useRef<HTMLElement>(null)
  useScrollCue(region)
  // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard
  return <section ref={region} tabIndex={0} {...props} />
}
