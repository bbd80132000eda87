import type { DesignWording } from '../../../contract/design/design-wording.ts'

/** The breaker's vocabulary in plain words. */
export const wording: DesignWording = {
  triggers: {
    call: 'a call arrives',
    success: 'a call succeeds',
    failure: 'a call fails',
    reset: 'the breaker is reset',
    'after openWait': 'the recovery timeout ends',
    'after wait': 'the variable wait ends',
  },
  conditions: {
    'failures in a row >= {3}': '{} failed in a row',
    'successes in a row >= {2}': '{} succeeded in a row',
    'recent failures >= {5}': '{} [call|calls] failed in the window',
    'failure rate >= {50%}': 'the failure rate is {}',
    'failures >= {3}': '{} [call|calls] failed in this state',
    'successes >= {2}': '{} [call|calls] succeeded in this state',
    'calls > {1}': '{} [call has|calls have] arrived',
    'in flight >= {1}': '{} [call is|calls are] in flight',
    'now - lastProbe >= {2 s}': 'the last probe was {} ago',
  },
  actions: {
    allow: 'allow the call',
    reject: 'reject the call',
    'lastProbe = now': 'record the time of this probe',
    'wait = {1 s}': 'set the wait to {}',
    'wait = min(2 * wait, 16 s)': 'double the wait, up to 16 s',
  },
  variables: { lastProbe: 'time of the last probe' },
}
