import { useRef } from 'react'
import { useScrollCue } from './use-scroll-cue.ts'

/** A pane that shows when it has more content than fits. */
export function ScrollPane(props: React.ComponentPropsWithoutRef<'div'>) {
  const pane = useRef<HTMLDivElement>(null)
  useScrollCue(pane)
  return <div ref={pane} {...props} />
}
