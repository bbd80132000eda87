import { useState } from 'react'
import { formatQuantity } from '../../../../base/units.ts'
import type { Tone } from '../../../../machine/part.ts'
import {
  groupWeakPoints,
  type WeakPoint,
  type WeakPointReport,
} from '../../../../system/analysis/weak-points/report.ts'
import {
  describeGroup,
  describeRecovery,
  isSlowRecovery,
  recoveryHeading,
} from '../../../../system/analysis/weak-points/text.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import { RunButtons } from './RunButtons.tsx'

interface WeakPointTableProps {
  readonly report: WeakPointReport
  readonly onOpen: (point: WeakPoint) => void
  readonly onSuggest: (point: WeakPoint) => void
}

/** Formats a difference from the baseline, which is negative if the run with the fault happened to do better. */
function formatDifference(value: number, unit: '' | 'ms'): string {
  const rounded = Math.round(value)
  const sign = rounded > 0 ? '+' : rounded < 0 ? '−' : ''
  return sign + formatQuantity(Math.abs(rounded), unit)
}

function recoveryTone(point: WeakPoint): Tone {
  if (point.notRecovered.length > point.recovering.length) return 'failed'
  return point.recovering.length > 0 || isSlowRecovery(point) ? 'caution' : 'fine'
}

type GroupProps = Omit<WeakPointTableProps, 'report'> & {
  readonly group: readonly WeakPoint[]
}

/** Shows the worst of some similar faults, and the others on request. */
function GroupRows({ group, ...handlers }: GroupProps) {
  const [isOpen, setIsOpen] = useState(false)
  return (isOpen ? group : group.slice(0, 1)).map((point, position) => {
    const notes = [...(point.mostHarmed ? [`It does most harm to ${point.mostHarmed}.`] : []), ...point.effects]
    return (
      <tr key={point.fault} data-similar={position > 0 || undefined}>
        <th scope="row">
          <span>{point.label}</span>
          {notes.length > 0 && <small>{notes.join(' ')}</small>}
          {position === 0 && group.length > 1 && (
            <button
              type="button"
              className="weak-points-more"
              aria-expanded={isOpen}
              onClick={() => setIsOpen(!isOpen)}
            >
              {describeGroup(group)}
            </button>
          )}
        </th>
        <td>{formatDifference(point.additionalLost, '')}</td>
        <td>{formatDifference(point.additionalLatency, 'ms')}</td>
        <td data-tone={recoveryTone(point)}>
          <ToneShape tone={recoveryTone(point)} /> {describeRecovery(point)}
        </td>
        <td>
          <RunButtons point={point} name={point.label} {...handlers} />
        </td>
      </tr>
    )
  })
}

/** Lists the faults, worst first. Each row opens the run of its worst seed. */
export function WeakPointTable({ report, ...handlers }: WeakPointTableProps) {
  return (
    <div className="table-scroll">
      <table className="rows weak-points">
        <caption>Faults by the harm that they add to a run without faults</caption>
        <thead>
          <tr>
            <th scope="col">Fault</th>
            <th scope="col">Lost requests</th>
            <th scope="col">Mean latency</th>
            <th scope="col">{recoveryHeading(report)}</th>
            <th scope="col">Worst seed</th>
          </tr>
        </thead>
        <tbody>
          {groupWeakPoints(report.points).map((group) => (
            <GroupRows key={group[0]!.fault} group={group} {...handlers} />
          ))}
        </tbody>
      </table>
    </div>
  )
}
