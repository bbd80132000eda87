import { memo, useEffect, useMemo, useRef } from 'react'
import { useMediaQuery } from '../../../ui/use-media.ts'
import { resolveAnchor } from './anchors.ts'
import type { CodeStep } from './latest-step.ts'
import { type Token, tokenizeLines } from './syntax.ts'

/** Space to keep above and below the lines that are scrolled into view, in pixels. */
const MARGIN = 24
const SCROLL_KEYS = /^(Arrow|Page)/

interface ListingProps {
  readonly name: string
  readonly source: string
  readonly step: CodeStep | undefined
  readonly autoScroll: boolean
  readonly onUserScroll: () => void
}

/** A source file with line numbers, in which the lines of a step are highlighted. */
export function Listing({ name, source, step, autoScroll, onUserScroll }: ListingProps) {
  const root = useRef<HTMLElement>(null)
  const reducedMotion = useMediaQuery('(prefers-reduced-motion: reduce)')
  const tokens = useMemo(() => tokenizeLines(source.trimEnd()), [source])
  const { active, focus } = useMemo(() => {
    const lines = source.split('\n')
    return {
      active: new Set(step?.anchors.flatMap((anchor) => resolveAnchor(lines, anchor))),
      focus: step ? resolveAnchor(lines, step.focus) : [],
    }
  }, [source, step])
  useEffect(() => {
    if (!autoScroll || !root.current || active.size === 0) return
    const top = findScrollTarget(root.current, [...active], focus)
    if (top !== undefined) root.current.scrollTo({ top, behavior: reducedMotion ? 'instant' : 'smooth' })
  }, [active, focus, autoScroll, reducedMotion])
  return (
    <section
      ref={root}
      className="listing"
      aria-label={name}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard
      tabIndex={0}
      onWheel={onUserScroll}
      onPointerDown={onUserScroll}
      onKeyDown={({ key }) => SCROLL_KEYS.test(key) && onUserScroll()}
    >
      <pre>
        <code>
          {tokens.map((line, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a line is identified by its number
            <Line key={index} tokens={line} active={active.has(index)} />
          ))}
        </code>
      </pre>
    </section>
  )
}

const Line = memo(function Line({ tokens, active }: { readonly tokens: readonly Token[]; readonly active: boolean }) {
  const Tag = active ? 'mark' : 'span'
  return (
    <Tag className="listing-line">
      {tokens.map(({ text, classes }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the tokens of a line never change
        <span key={index} className={classes || undefined}>
          {text}
        </span>
      ))}
      {'\n'}
    </Tag>
  )
})

/** Returns the offset that centres all active lines, or the focus if they do not fit. Undefined if already visible. */
function findScrollTarget(root: HTMLElement, active: readonly number[], focus: readonly number[]): number | undefined {
  const rows = root.querySelectorAll<HTMLElement>('.listing-line')
  const extentOf = (lines: readonly number[]) => {
    const last = rows[Math.max(...lines)]!
    return { top: rows[Math.min(...lines)]!.offsetTop - MARGIN, bottom: last.offsetTop + last.offsetHeight + MARGIN }
  }
  const all = extentOf(active)
  const { top, bottom } = all.bottom - all.top <= root.clientHeight ? all : extentOf(focus)
  const isVisible = top >= root.scrollTop && bottom <= root.scrollTop + root.clientHeight
  return isVisible ? undefined : (top + bottom - root.clientHeight) / 2
}
