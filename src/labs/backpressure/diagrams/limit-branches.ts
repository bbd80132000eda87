const TIMED = ['item', 'latency', 'before', 'after'] as const
const COUNTED = ['item', 'inFlight', 'before', 'after'] as const
const ESTIMATED = ['item', 'congestion', 'before', 'after'] as const

const served = {
  from: 'finished',
  label: 'served',
  description: 'The item’s processing time is a latency sample.',
} as const
const used = {
  from: 'use',
  label: 'yes',
  description: 'The limit is in use, so the sample says something about it.',
} as const
const underused = {
  from: 'use',
  to: 'keep',
  label: 'no',
  description: 'A limit that is mostly unused has not been tested, so it does not grow.',
  numbers: COUNTED,
} as const
const dropped = {
  from: 'finished',
  label: 'rejected',
  description: 'The next stage rejected the item, which is a sign of overload.',
  numbers: TIMED,
  tone: 'caution',
} as const

export const limitNodes = {
  queued: { label: 'Item queued', description: 'An item is ready for a consumer.', shape: 'start' },
  permit: { label: 'Below the limit?', description: 'Counts the items in service.', shape: 'question' },
  admitted: {
    label: 'In service',
    description: 'A consumer processes the item.',
    shape: 'end',
    tone: 'fine',
  },
  held: {
    label: 'Stays queued',
    description: 'The item waits, even if a consumer is free.',
    shape: 'end',
    tone: 'caution',
  },
  finished: { label: 'Item finished', description: 'Each finished item can change the limit.', shape: 'start' },
  timeout: { label: 'Timed out?', description: 'Compares the processing time with the timeout.', shape: 'question' },
  baseline: {
    label: 'New baseline?',
    description: 'The baseline is the lowest latency seen. It is also measured again periodically.',
    shape: 'question',
  },
  use: { label: 'Half in use?', description: 'Compares the items in service with the limit.', shape: 'question' },
  estimate: {
    label: 'Queue estimate?',
    description: 'Estimates how many items queue downstream, as limit × (1 − baseline ÷ latency).',
    shape: 'question',
  },
  tolerance: {
    label: 'Latency tolerable?',
    description: 'Compares the latency with its long-term average.',
    shape: 'question',
  },
  raise: { label: 'Raise limit', description: 'More items may be in service at once.', shape: 'end', tone: 'fine' },
  keep: { label: 'Keep limit', description: 'The limit does not change.', shape: 'end' },
  lower: {
    label: 'Lower limit',
    description: 'Fewer items may be in service at once.',
    shape: 'end',
    tone: 'caution',
  },
  scale: {
    label: 'Scale limit',
    description: 'Multiplies the limit by a gradient of 0.5 to 1, and adds the headroom. A small limit can still grow.',
    shape: 'end',
    tone: 'caution',
  },
} as const

/** The branches of the concurrency limits. Each key begins with that of its algorithm. */
export const limitEdges = {
  fixedChecks: { from: 'queued', to: 'permit', description: 'An item needs a permit before a consumer takes it.' },
  fixedAdmits: {
    from: 'permit',
    to: 'admitted',
    label: 'yes',
    description: 'A permit is free, and the item holds it until it is finished.',
    numbers: ['item', 'inFlight', 'limit'],
    reason: 'It took permit {inFlight} of {limit}',
  },
  fixedWaits: {
    from: 'permit',
    to: 'held',
    label: 'no',
    description: 'All permits are held by items in service.',
    numbers: ['item', 'limit'],
    reason: 'The limit of {limit} in service is reached, so it waits for a permit',
    tone: 'caution',
  },
  aimdServed: { ...served, to: 'timeout' },
  aimdDropped: { ...dropped, to: 'lower' },
  aimdLate: {
    from: 'timeout',
    to: 'lower',
    label: 'yes',
    description: 'Multiplicative decrease: the limit falls by 10%, rounded down.',
    numbers: TIMED,
    tone: 'caution',
  },
  aimdInTime: { from: 'timeout', to: 'use', label: 'no', description: 'The item finished within the timeout.' },
  aimdGrows: {
    from: 'use',
    to: 'raise',
    label: 'yes',
    description: 'Additive increase: the limit grows by 1.',
    numbers: COUNTED,
  },
  aimdUnderused: underused,
  vegasServed: { ...served, to: 'baseline' },
  vegasDropped: { ...dropped, to: 'lower' },
  vegasRebases: {
    from: 'baseline',
    to: 'keep',
    label: 'yes',
    description: 'The sample only replaces the baseline.',
    numbers: TIMED,
  },
  vegasCompares: { from: 'baseline', to: 'use', label: 'no', description: 'The baseline stays as it is.' },
  vegasUsed: { ...used, to: 'estimate' },
  vegasUnderused: underused,
  vegasGrows: {
    from: 'estimate',
    to: 'raise',
    label: 'short',
    description: 'Few items queue, so there is spare capacity.',
    numbers: ESTIMATED,
  },
  vegasHolds: {
    from: 'estimate',
    to: 'keep',
    label: 'in range',
    description: 'The estimate is between the two thresholds, alpha and beta.',
    numbers: ESTIMATED,
  },
  vegasShrinks: {
    from: 'estimate',
    to: 'lower',
    label: 'long',
    description: 'Many items queue, so more concurrency would only add latency.',
    numbers: ESTIMATED,
    tone: 'caution',
  },
  gradient2Served: { ...served, to: 'use' },
  gradient2Dropped: { ...dropped, to: 'keep', description: 'A rejected item is no latency sample.' },
  gradient2Used: { ...used, to: 'tolerance' },
  gradient2Underused: underused,
  gradient2Grows: {
    from: 'tolerance',
    to: 'raise',
    label: 'yes',
    description: 'The gradient is 1, so only the headroom is added.',
    numbers: ESTIMATED,
  },
  gradient2Scales: {
    from: 'tolerance',
    to: 'scale',
    label: 'no',
    description: 'The further the latency exceeds the tolerance, the smaller the gradient.',
    numbers: ESTIMATED,
    tone: 'caution',
  },
} as const
