import type { Theory, TheoryRow, TheoryVerdict } from '../../src/contract/theory.ts'
import { measureTheoryRow } from '../../src/experiment/theory-check.ts'
import { loadLabsWithTools } from '../labs/with-tools.ts'

const catalog = await loadLabsWithTools()

const usage = `Usage: npm run theory -- [word]
  Measures every theory row with three seeds, or only those whose lab id or key contains the word.
  Exits with status 1 if any seed fails a row.`

const seeds = [1, 2, 3]

const text = (value: number | undefined): string => {
  if (value === undefined) return '–'
  return value !== 0 && Math.abs(value) < 0.001 ? value.toExponential(2) : String(Number(value.toPrecision(4)))
}

const index = (row: TheoryRow): string =>
  Object.entries(row.at)
    .map(([name, value]) => `${name} ${value}`)
    .join(', ')

/** Measures a row with every seed and formats it. One failing seed fails the row. */
function line(theory: Theory, row: TheoryRow): { readonly cells: readonly string[]; readonly verdict: TheoryVerdict } {
  const points = seeds.map((seed) => measureTheoryRow(theory, row, seed))
  const ours = points.reduce((sum, { measured }) => sum + measured / seeds.length, 0)
  const error = points.reduce((sum, point) => sum + point.error / seeds.length, 0) / Math.sqrt(seeds.length)
  const failures = points.filter((point) => point.verdict === 'fails').length
  const verdict = failures > 0 ? 'fails' : points[0]!.verdict
  const note =
    failures > 0
      ? `${failures} of ${seeds.length} seeds`
      : (row.differs?.reason ?? row.calibrated ?? row.bounds?.map(text).join(' to '))
  const result = note ? `${verdict}: ${note}` : verdict
  const target = row.printed ?? theory.expected(row.at)
  const law = text(theory.expected(row.at))
  return {
    cells: [
      index(row),
      text(row.printed),
      law,
      `${text(ours)} ± ${text(error)}`,
      text(row.bounds ? undefined : ours - target),
      result,
    ],
    verdict,
  }
}

const widths = [34, 10, 10, 22, 11, 0]
const show = (cells: readonly string[]): void =>
  console.log(
    cells
      .map((cell, i) => cell.padEnd(widths[i] ?? 0))
      .join(' ')
      .trimEnd(),
  )

const [word = '', ...rest] = process.argv.slice(2)
if (rest.length > 0 || word.startsWith('-')) {
  console.log(usage)
  process.exitCode = word === '--help' ? 0 : 2
} else {
  let rows = 0
  const counts: Record<TheoryVerdict, number> = {
    agrees: 0,
    bounded: 0,
    calibrated: 0,
    differs: 0,
    unchecked: 0,
    fails: 0,
  }
  for (const lab of catalog) {
    for (const theory of (await lab.loadTheory?.()) ?? []) {
      if (!`${lab.id} ${theory.key}`.includes(word)) continue
      console.log(`\n${lab.title}: ${theory.title}\n  ${theory.law}\n  ${theory.source}`)
      show(['at', 'published', 'formula', 'measured', 'difference', 'result'])
      for (const row of theory.rows) {
        const measured = line(theory, row)
        show(measured.cells)
        rows += 1
        counts[measured.verdict] += 1
      }
    }
  }
  const totals = Object.entries(counts).map(([verdict, count]) => `${verdict} ${count}`)
  console.log(`\n${rows} rows with ${seeds.length} seeds each: ${totals.join(', ')}`)
  process.exitCode = rows === 0 || counts.fails > 0 ? 1 : 0
}
