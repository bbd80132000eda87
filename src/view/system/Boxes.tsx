import type { ReactNode, Ref } from 'react'
import type { Tone } from '../../machine/part.ts'
import { usePacedText } from '../spoken/use-paced-text.ts'
import { ToneShape } from '../ToneShape.tsx'
import './system.css'

interface SystemLayoutProps {
  /** Text alternative for screen readers: one sentence that includes the current figures. */
  readonly summary: string
  readonly className?: string
  /** Uses small boxes that fill the height and all stay visible on a phone. */
  readonly dense?: boolean
  readonly ref?: Ref<HTMLElement>
  readonly children: ReactNode
}

/** Lays out the components of a system side by side, centered in the available space. */
export function SystemLayout({ children, className = '', dense = false, ref, summary }: SystemLayoutProps) {
  const spoken = usePacedText(summary)
  return (
    <section className={`system ${className}`} aria-label="System overview" data-dense={dense || undefined} ref={ref}>
      <p className="unseen">{spoken}</p>
      <div className="system-row">{children}</div>
    </section>
  )
}

interface ServiceBoxProps {
  /** The name by which lesson text points at the box. */
  readonly object?: string
  readonly title: string
  /** Status badge shown beside the title. */
  readonly state?: readonly [tone: Tone, word: string] | undefined
  /** One line of small text at the bottom. */
  readonly note?: ReactNode
  readonly children?: ReactNode
}

/** A box for a client or a service. */
export function ServiceBox({ children, note, object, state, title }: ServiceBoxProps) {
  return (
    <section className="station" aria-label={title} data-tone={state?.[0]} data-object={object}>
      <h2>
        {title}
        {state && (
          <em data-tone={state[0]}>
            <ToneShape tone={state[0]} /> {state[1]}
          </em>
        )}
      </h2>
      {children}
      {note !== undefined && <p>{note}</p>}
    </section>
  )
}
