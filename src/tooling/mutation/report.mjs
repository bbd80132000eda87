/**
 * @typedef {{ line: number, column: number }} Place Both are counted from 1.
 * @typedef {{ status: string, replacement: string, location: { start: Place, end: Place } }} Mutant
 * @typedef {{ files: Record<string, { source: string, mutants: Mutant[] }> }} Report Stryker's JSON report.
 */

const CAUGHT = ['Killed', 'Timeout']
const MISSED = ['Survived', 'NoCoverage']
const MAX_CODE_LENGTH = 90

/** @param {string} code */
function toOneLine(code) {
  const line = code.replaceAll(/\s+/g, ' ')
  return line.length > MAX_CODE_LENGTH ? `${line.slice(0, MAX_CODE_LENGTH)}…` : line
}

/**
 * @param {string} source
 * @param {Mutant} mutant
 */
function describeChange(source, { location: { start, end }, replacement, status }) {
  const lines = source.split('\n').slice(start.line - 1, end.line)
  const original = [...lines.slice(0, -1), lines.at(-1)?.slice(0, end.column - 1)].join('\n').slice(start.column - 1)
  return `${toOneLine(original)}  →  ${toOneLine(replacement)}${status === 'NoCoverage' ? '  (never ran)' : ''}`
}

/**
 * Lists the mutants that the tests missed, and then the score. Mutants outside a sample, or that crashed the test
 * runner, count on neither side.
 *
 * @param {Report} report
 */
export function formatReport({ files }) {
  const missed = Object.entries(files).flatMap(([file, { mutants, source }]) =>
    mutants
      .filter(({ status }) => MISSED.includes(status))
      .toSorted((a, b) => a.location.start.line - b.location.start.line)
      .map((mutant) => `${file}:${mutant.location.start.line}  ${describeChange(source, mutant)}`),
  )
  const caught = Object.values(files).flatMap(({ mutants }) => mutants.filter(({ status }) => CAUGHT.includes(status)))
  const total = caught.length + missed.length
  if (total === 0) return 'These files have no mutants.'
  const score = `The tests caught ${caught.length} of ${total} mutants (${Math.floor((100 * caught.length) / total)}%).`
  return [...missed, score].join('\n')
}
