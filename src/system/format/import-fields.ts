import { duration, rate, type Section } from './field.ts'

export const GUESSED_HELP =
  'The values that an import guessed, such as `{ workers: 64 }`. Results say so while a setting still has that value.'

export const observedSection: Section = {
  label: 'Observed figures',
  help: 'What the real system measured for this traffic. It does not affect the simulation.',
  otherKeys: { mismatch: 'How the model differed from the traces when it was imported.' },
  fields: {
    rate: rate('Observed rate', 'Requests per second.'),
    median: duration('Observed median', 'The median latency.'),
    p95: duration('Observed p95', 'The 95th percentile of the latency.'),
  },
}
