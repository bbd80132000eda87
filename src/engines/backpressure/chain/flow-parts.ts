// The edges and nodes that the sending and the receiving side have in common.

export const pressureOn = {
  numbers: ['item', 'fill:share'],
  rule: 'the buffer is {fill} full',
  tone: 'caution',
} as const
export const pressureOff = { ...pressureOn, tone: 'fine' } as const
export const transfer = {
  numbers: ['item', 'moved', 'size'],
  rule: '{moved} transferred, {size} now buffered',
} as const

export const tooMany = {
  from: 'application',
  to: 'answer429',
  label: 'client limit',
  reason: 'Its client already has {own} items buffered, and the limit is {limit}',
  decides: true,
  numbers: ['item', 'own', 'limit'],
  rule: 'client’s buffered items {own} ≥ limit {limit}',
  tone: 'refused',
  quiet: true,
} as const

export const overloaded = {
  from: 'application',
  to: 'answer503',
  label: 'overload',
  reason: 'The application buffer is overloaded, with {size} of {capacity} in use',
  decides: true,
  numbers: ['item', 'size', 'capacity'],
  rule: 'buffer is full or applying backpressure: {size} of {capacity}',
  tone: 'failed',
  quiet: true,
} as const

export const rejectionNodes = {
  answer429: {
    label: '429',
    outcome: 'Rejected with 429',
    description: 'Too Many Requests: this client exceeded its limit.',
    shape: 'end',
    group: 'answers',
  },
  answer503: {
    label: '503',
    outcome: 'Rejected with 503',
    description: 'Service Unavailable: the server is overloaded.',
    shape: 'end',
    group: 'answers',
  },
} as const
