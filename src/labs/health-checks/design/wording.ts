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
    degraded: 'the pod is degraded',
    'not degraded': 'the pod is not degraded',
    'serving > {1}': '{} [pod is|pods are] in rotation',
  },
  actions: {
    'in rotation': 'keep the pod in rotation',
    out: 'take the pod out of rotation',
  },
}
