import './trial-results.css'
import type { Measurement } from '../../../../contract/condition.ts'
import { describeBounds, formatResult } from '../../../../contract/goal-text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Goal } from '../../../../contract/preset.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'

/** The result of a run's goals on one seed. */
export interface SeedResult {
  readonly seed: number
  readonly passed: boolean
  readonly goals: readonly Measurement[]
}

interface TrialResultsProps {
  readonly lab: AnyLab
  readonly goal: Goal
  readonly seedResults: readonly SeedResult[]
  /** Shows the goal as a heading, to distinguish several goals. */
  readonly showLabel: boolean
}

/** Draws one bar per seed, with a marker at the goal's limit. */
export function TrialResults({ lab, goal, seedResults, showLabel }: TrialResultsProps) {
  if (seedResults.length === 0) return null
  const probe = lab.probes[goal.probe]
  const limit = goal.atMost ?? goal.atLeast ?? 0
  const rows = seedResults.map(({ seed, goals }) => ({ seed, own: goals.find((item) => item.probe === goal.probe) }))
  const largest = Math.max(Math.abs(limit), ...rows.map(({ own: measurement }) => Math.abs(finite(measurement?.value))))
  const share = (value: number): number => (largest === 0 ? 0 : Math.min(1, Math.abs(value) / (largest * 1.25)))
  return (
    <div className="verdicts">
      {showLabel && (
        <h4>
          {probe?.label ?? goal.probe}, {describeBounds(lab, { ...goal, for: 0 })}
        </h4>
      )}
      {rows.map(({ seed, own: measurement }) => {
        const passed = measurement?.passed ?? false
        const value = measurement?.value ?? Number.NaN
        return (
          <div key={seed} className="verdict" data-tone={passed ? 'fine' : 'failed'}>
            <span className="verdict-seed">seed {seed}</span>
            <span className="verdict-bar">
              <span
                className="verdict-fill"
                style={{ width: `${measurement?.unfinished ? 100 : share(finite(value)) * 100}%` }}
              />
              <span className="verdict-limit" style={{ left: `${share(limit) * 100}%` }} />
            </span>
            <b>{measurement && formatResult(lab, goal, measurement)}</b>
            <ToneShape tone={passed ? 'fine' : 'failed'} />
            <span className="unseen">{passed ? 'passed' : 'failed'}</span>
          </div>
        )
      })}
    </div>
  )
}

const finite = (value: number | undefined): number => (value !== undefined && Number.isFinite(value) ? value : 0)
