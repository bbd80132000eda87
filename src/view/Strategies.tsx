import type { ReactNode } from 'react'
import { formatNumber } from '../base/units.ts'
import { Total } from './Total.tsx'
import './strategies.css'

interface StrategyCardProps {
  readonly title: string
  /** A short description of the strategy. */
  readonly rule: string
  /** Whether the metrics report on this strategy, and a callback to select it. Omit if it is not selectable. */
  readonly choice?: { readonly chosen: boolean; readonly choose: () => void } | undefined
  /** The headline figure, such as "9 wrong". */
  readonly result: { readonly count: number; readonly word: string; readonly bad: boolean }
  /** Secondary text, usually the strategy's overhead. */
  readonly note?: string | undefined
  readonly children: ReactNode
}

/** Lays out alternative strategies side by side. */
export const StrategyGroup = ({ children }: { readonly children: ReactNode }) => (
  <fieldset className="ways" aria-label="Strategies">
    {children}
  </fieldset>
)

/** One card in a `StrategyGroup`. */
export function StrategyCard({ children, choice, note, result, rule, title }: StrategyCardProps) {
  return (
    <section className="way">
      <h2>
        {choice ? (
          <button
            type="button"
            data-hint="Show metrics for this strategy"
            aria-pressed={choice.chosen}
            onClick={choice.choose}
          >
            {title}
          </button>
        ) : (
          title
        )}
      </h2>
      <p>{rule}</p>
      <div>{children}</div>
      <p className="way-result" data-bad={result.bad}>
        <Total>
          <b>{formatNumber(result.count)}</b> {result.word}
        </Total>
      </p>
      <p>
        <Total>{note}</Total>
      </p>
    </section>
  )
}
