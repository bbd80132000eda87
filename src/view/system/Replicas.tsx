import type { ReactNode } from 'react'
import type { Tone } from '../../machine/part.ts'
import { ToneShape } from '../ToneShape.tsx'
import './pieces.css'

/** A status and its name, which should be at most seven letters long. */
export type Status = readonly [tone: Tone, word: string]

/** A replica's actual status, and the status that its controller or its peers believe it has. */
export interface ReplicaStatus {
  readonly key: string | number
  /** Shown above the column. Give all replicas a name, or none. */
  readonly name?: string
  /** The column's `data-object` names, separated by spaces. */
  readonly object?: string
  readonly actual: Status
  readonly believed: Status
  /** Outlines a replica about which the belief is wrong. */
  readonly mistaken?: boolean
  /** One status for each of the further `headings`, optionally with its latest results. */
  readonly details?: readonly (readonly [...Status, history?: readonly Tone[]])[]
  /** The status of the requests that it receives, for a lab's style to draw. */
  readonly traffic?: Tone
  /** A `Press` over the actual status. */
  readonly control?: ReactNode
}

interface ReplicasProps {
  readonly replicas: readonly ReplicaStatus[]
  /** Heading of the second row, such as "Kubernetes sees". */
  readonly observer: string
  /** Headings of further rows, such as probe results. */
  readonly headings?: readonly string[]
  readonly object?: string
}

/** Draws one column per replica: what is true above what is believed. Narrow healthy columns show only shapes. */
export function Replicas({ headings = [], object = 'replicas', observer, replicas }: ReplicasProps) {
  const isNamed = replicas[0]?.name !== undefined
  return (
    <div className="replica-row" data-object={object} data-named={isNamed || undefined}>
      <div className="replica-headings">
        {isNamed && <span />}
        {['Actual', observer, ...headings].map((heading) => (
          <span key={heading}>{heading}</span>
        ))}
      </div>
      {replicas.map(
        ({ actual, believed, control, details = [], key, mistaken = false, name, object: names, traffic }) => (
          <div
            key={key}
            data-object={mistaken ? `mistaken ${names ?? ''}`.trim() : names}
            data-traffic={traffic}
            data-mistaken={mistaken || undefined}
            data-notable={mistaken || actual[0] !== 'fine' || undefined}
          >
            {isNamed && <small>{name}</small>}
            <b data-tone={actual[0]}>
              <ToneShape tone={actual[0]} /> <span>{actual[1]}</span>
              {control}
            </b>
            <em data-tone={believed[0]}>
              <ToneShape tone={believed[0]} /> <span>{believed[1]}</span>
            </em>
            {details.map(([tone, word, history], row) => (
              <small key={headings[row]} data-tone={tone}>
                {history && (
                  <span>
                    {[...history.entries()].map(([position, result]) => (
                      <ToneShape key={position} tone={result} />
                    ))}
                  </span>
                )}
                {word}
              </small>
            ))}
          </div>
        ),
      )}
    </div>
  )
}
