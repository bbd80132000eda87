import type { Tone } from '../../machine/part.ts'
import { ToneShape } from '../ToneShape.tsx'
import './pieces.css'

/** A status and its name, which should be at most seven letters long. */
type Status = readonly [tone: Tone, word: string]

/** A replica's actual status, and the status that its controller or its peers believe it has. */
export interface ReplicaStatus {
  readonly key: string | number
  readonly actual: Status
  readonly believed: Status
  /** Outlines a replica about which the belief is wrong. */
  readonly mistaken?: boolean
}

interface ReplicasProps {
  readonly replicas: readonly ReplicaStatus[]
  /** Heading of the second row, such as "Kubernetes sees". */
  readonly observer: string
  readonly object?: string
}

/** Draws one column per replica: what is true above what is believed. Narrow healthy columns show only shapes. */
export function Replicas({ object = 'replicas', observer, replicas }: ReplicasProps) {
  return (
    <div className="replica-row" data-object={object}>
      <div className="replica-headings">
        <span>Actual</span>
        <span>{observer}</span>
      </div>
      {replicas.map(({ actual, believed, key, mistaken = false }) => (
        <div
          key={key}
          data-mistaken={mistaken || undefined}
          data-notable={mistaken || actual[0] !== 'fine' || undefined}
        >
          <b data-tone={actual[0]}>
            <ToneShape tone={actual[0]} /> <span>{actual[1]}</span>
          </b>
          <em data-tone={believed[0]}>
            <ToneShape tone={believed[0]} /> <span>{believed[1]}</span>
          </em>
        </div>
      ))}
    </div>
  )
}
