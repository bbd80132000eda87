import { group, numberParam } from '../../../contract/declare.ts'
import { loadParams, retryParams } from '../../../contract/groups.ts'

/** Traffic and retry settings. */
export const trafficParams = {
  ...loadParams(10),
  ...retryParams(),
  ...group('load', {
    simultaneous: numberParam(
      1,
      'calls',
      'Calls per arrival',
      'Calls that arrive at one instant. The request rate stays the same.',
      { min: 1, max: 16, advanced: true },
    ),
  }),
}
