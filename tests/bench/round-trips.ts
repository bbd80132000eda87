import { formatPercent } from '../../src/base/units.ts'
import { describeCheck } from '../../src/contract/system/spec-import.ts'
import { MAX_GAP, makeRoundTrip } from '../system/import/round-trip.ts'
import { parseSeeds } from './planted.ts'
import { median, plain, printTable } from './table.ts'

/** Makes a round trip for each seed. Sets a failing exit status if any share of failed requests is too far off. */
export async function reportRoundTrips(seeds: string): Promise<void> {
  const gaps: number[] = []
  const counts = { systems: 0, agreeing: 0, 'reported as a mismatch': 0, 'silently wrong': 0 }
  for (const seed of parseSeeds(seeds)) {
    const { checks, outcomes } = await makeRoundTrip(seed)
    const own = outcomes.map(({ imported, original }) => Math.abs(imported - original))
    const misses = outcomes.filter((_, index) => !(own[index]! <= MAX_GAP))
    const reported = checks.filter(({ matches }) => !matches)
    for (const { crashed = 'nothing', imported, original } of misses)
      console.log(
        `MISS seed ${seed}, ${crashed} crashed: ${formatPercent(imported)} fail instead of ${formatPercent(original)}.`,
      )
    for (const check of reported) console.log(`Seed ${seed}: ${describeCheck(check)}`)
    gaps.push(...own)
    counts.systems += 1
    counts.agreeing += Number(misses.length === 0)
    counts['reported as a mismatch'] += Number(reported.length > 0)
    counts['silently wrong'] += Number(misses.length > 0 && reported.length === 0)
  }
  if (counts.agreeing < counts.systems) process.exitCode = 1
  printTable(`Round trips of seeds ${seeds}; gaps in percentage points of failed requests`, [
    [...Object.keys(counts), 'comparisons', 'median gap', 'largest gap'],
    [
      ...[...Object.values(counts), gaps.length].map(String),
      ...[100 * median(gaps), 100 * Math.max(...gaps)].map(plain),
    ],
  ])
}
