import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  explainNoGain({ had, other, own, params }) {
    if (params.scheduler !== 'priority') return false
    if (own['degraded']! > 0 && had(({ mislabelled }) => mislabelled === 'uploads'))
      return (
        'Priorities trust each packet’s mark, so the mislabelled uploads shared the calls’ queue. ' +
        'Priorities protect calls only from traffic that is marked lower.'
      )
    if (own['degraded']! > 0 && had(({ lostOnWay }) => lostOnWay > 0))
      return (
        'Packets were lost outside the router, where priorities cannot help. ' +
        'Priorities let calls skip the queue when other traffic fills the link.'
      )
    return (
      other['degraded'] === 0 &&
      'The calls were clear even in one shared queue, so priorities were not needed. ' +
        'They let calls skip the queue when uploads fill the link.'
    )
  },
}
