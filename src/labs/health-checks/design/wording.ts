import type { DesignWording } from '../../../contract/design/design-wording.ts'

/** The check's vocabulary in plain words. */
export const wording: DesignWording = {
  triggers: {
    pass: 'a check passes',
    fail: 'a check fails',
    timeout: 'a check times out',
    asked: 'the load balancer decides',
  },
  conditions: {
    'in a row >= {2}': 'that happened {} [time|times] in a row',
    'took > {500 ms}': 'the check took {}',
    degraded: 'the replica is degraded',
    'not degraded': 'the replica is not degraded',
    'serving > {1}': '{} [replica is|replicas are] in rotation',
  },
  actions: {
    'in rotation': 'keep the replica in rotation',
    out: 'take the replica out of rotation',
  },
}
