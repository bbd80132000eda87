import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'A limiter protects the backend from traffic above its limit.',
  explainNoGain: ({ own, params }) =>
    own['rejected'] === 0 && params.focus !== 'leakyQueue' && ['The limiter allowed every call.', 'rejected'],
}
