import type { DesignWording } from '../../../contract/design/design-wording.ts'

/** The autoscaler's vocabulary in plain words. */
export const wording: DesignWording = {
  triggers: {
    evaluation: 'an evaluation is due',
    ready: 'the scaling action completes',
    'after cooldownUp': 'the scale-up cooldown ends',
    'after cooldownDown': 'the scale-down cooldown ends',
  },
  conditions: {
    'CPU > {80%}': 'CPU is {}',
    'memory > {80%}': 'memory use is {}',
    'requests > {1000}': 'the load is {} requests per second',
    'queued requests > {100}': '{} [request is|requests are] queued',
    'expected latency > {500 ms}': 'the expected latency is {}',
    'instances > {1}': 'there [is|are] {} [instance|instances]',
    'starting > {0}': '{} [instance is|instances are] starting',
    'now < cooldownEnd': 'a cooldown is running',
    'mean > {80%}': 'the average CPU is {}',
  },
  actions: {
    hold: 'keep the instance count',
    add: 'add an instance',
    remove: 'remove an instance',
    'add {2}': 'add {} [instance|instances]',
    'remove {2}': 'remove {} [instance|instances]',
    'cooldownEnd = now + {2 min}': 'start a cooldown of {}',
    'mean = 0.8 * mean + 0.2 * CPU': 'update the average CPU',
    'mean = {55%}': 'set the average CPU to {}',
  },
  variables: { mean: 'average CPU', cooldownEnd: 'end of the cooldown' },
}
