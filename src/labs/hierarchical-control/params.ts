import { choice, durationParam, group, numberParam, ratioParam } from '../../contract/declare.ts'
import { defineParams, type Values } from '../../contract/param.ts'

export const params = defineParams({
  ...group('load', {
    rate: numberParam(
      80,
      '/s',
      'Base load per cell',
      'Requests per second in each of the three cells outside the hotspot.',
      {
        min: 10,
        max: 200,
        step: 5,
      },
    ),
    crowd: numberParam(4, 'x', 'Hotspot multiplier', 'Load on the busiest cell as a multiple of the base load.', {
      min: 1,
      max: 8,
      step: 0.5,
    }),
    moveEvery: durationParam(10_000, 'Hotspot duration', 'Time until the hotspot moves to the next cell.', {
      min: 2000,
      max: 60_000,
      step: 1000,
    }),
    budget: numberParam(400, '/s', 'Budget', 'Total requests per second that the database accepts from all cells.', {
      min: 100,
      max: 1000,
      limits: { min: 8, reason: 'each cell’s bucket must hold a whole token' },
      step: 50,
      advanced: true,
      restarts: true,
    }),
  }),
  ...group('mechanism', {
    way: choice(
      'handed',
      'Strategy',
      'All three strategies handle the same traffic. The picture, diagram and metrics show the selected one.',
      {
        handed: ['Leased quotas', 'Cells enforce their limits locally, and the parent rebalances them.'],
        own: ['Static quotas', 'Each cell has a fixed quarter of the budget.'],
        central: ['Centralized', 'The parent admits or rejects every request.'],
      },
      { as: 'menu' },
    ),
    reportEvery: durationParam(
      1000,
      'Report interval',
      'How often each cell reports to the parent and renews its lease (Doorman: refresh_interval).',
      {
        min: 250,
        max: 20_000,
        step: 250,
      },
    ),
    lease: numberParam(
      3,
      '',
      'Lease length',
      'Lease duration as a multiple of the report interval (Doorman: lease_length).',
      {
        min: 1.5,
        max: 15,
        step: 0.5,
      },
    ),
    hears: choice('wanted', 'Reported metric', 'The request rate that cells report to the parent.', {
      wanted: ['Demand', 'All incoming requests, including rejected ones.'],
      used: ['Usage', 'Admitted requests only.'],
    }),
    extra: ratioParam(0, 'Headroom', 'Extra quota that a cell requests on top of its measured rate.', { step: 0.01 }),
    alone: choice(
      'goOn',
      'Lease expiry fallback',
      'What a cell does when its lease expires and the parent is unreachable.',
      {
        stop: ['Fail closed', 'Rejects all requests.'],
        safe: ['Safe capacity', 'Caps the last quota at a quarter of the budget (Doorman: safe_capacity).'],
        goOn: ['Keep last quota', 'Continues to use the expired quota.'],
      },
      { as: 'menu' },
    ),
  }),
  ...group('faults', {
    loss: ratioParam(
      0,
      'Message loss',
      'Percentage of reports and centralized limit checks that never reach the parent.',
    ),
  }),
})

export type BudgetParams = Values<typeof params>

export type QuotaStrategy = BudgetParams['way']
