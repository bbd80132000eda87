const PERSON = 'm4 6a6 6 0 1 0 12 0a6 6 0 1 0-12 0m-4 18a10 10 0 0 1 20 0z'

/** One client, or a group of them. */
export const People = ({ isAlone = false }: { readonly isAlone?: boolean }) => (
  <svg className="scene-people" viewBox="0 0 56 40" aria-hidden="true">
    <path d={isAlone ? `M18 8${PERSON}` : `M0 0${PERSON}M36 0${PERSON}M18 16${PERSON}`} />
  </svg>
)

/** A dial that fills as `elapsed` runs from 0 to 1. */
export const Timer = ({ elapsed }: { readonly elapsed: number }) => (
  <i className="scene-timer" style={{ background: `conic-gradient(currentColor ${elapsed}turn, transparent 0)` }} />
)
