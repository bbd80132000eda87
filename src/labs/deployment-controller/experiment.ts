import { formatCount } from '../../base/units.ts'
import type { Experiment } from '../../contract/experiment.ts'
import type { params } from './params/index.ts'

/** The release under way can still be rolled back for errors from before the fix, although it then counts as healthy. */
const LATE_ROLLBACKS = 1

export const experiment: Experiment<typeof params> = {
  steps: [
    {
      press: 'breakVersion',
      or: ['newErrors', 'leakAfter', 'surprise'],
      watch: 'the canary roll back',
      // Overload also affects users and rolls back releases, so neither a healthy nor an earlier rollback counts.
      steady: 'without.rolledBack',
      until: ({ growth, value }) =>
        growth('hurt') > 0 &&
        value('rolledBack') === 1 &&
        (growth('rolledBack') > 0 || growth('machine.releases') + growth('machine.retries') > 0),
    },
    {
      press: 'fixVersion',
      ends: 0,
      watch: 'for a release that completes',
      until: ({ growth }) => growth('machine.completes') > 0,
    },
  ],
  conclude: (_broken, fixed, { growth }) =>
    growth('machine.completes') === fixed.growth('machine.completes') &&
    growth('overCapacity') === 0 &&
    growth('without.rolledBack') <= LATE_ROLLBACKS &&
    'Test a release on a share of the traffic: the bad one was rolled back, and the fixed one promoted. ' +
      `Errors affected ${formatCount(growth('hurt'), 'users')}.`,
  report(_broken, fixed, { growth }) {
    const missed = growth('machine.completes') - fixed.growth('machine.completes')
    const harm =
      growth('overCapacity') > 0
        ? `overload hit ${formatCount(growth('overCapacity'), 'users')}`
        : `errors affected ${formatCount(growth('hurt'), 'users')}`
    if (missed > 0) return `${formatCount(missed, 'releases')} got promoted before the fix, and ${harm}`
    return growth('without.rolledBack') > LATE_ROLLBACKS ? `rollbacks also hit healthy code, and ${harm}` : harm
  },
  notes: (broken, fixed) => [
    { row: 'response', text: 'rolled back', start: broken.end },
    { row: 'response', text: 'promoted', start: fixed.end },
  ],
}
