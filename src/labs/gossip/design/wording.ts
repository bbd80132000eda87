import type { DesignWording } from '../../../contract/design/design-wording.ts'

/** The detector's vocabulary in plain words. */
export const wording: DesignWording = {
  triggers: {
    silent: 'a probe gets no ack',
    accused: 'another node suspects the member',
    'alive anew': 'the member joins or refutes',
    'declared dead': 'another node declares it dead',
    asked: 'its state is requested',
    'after suspicion timeout': 'the suspicion timeout ends',
  },
  conditions: {
    'silences in a row >= {2}': '{} [probe|probes] in a row got no ack',
    'accusers >= {2}': '{} [node suspects|nodes suspect] it',
    'members > {10}': 'the cluster has {} [member|members]',
  },
  actions: {
    alive: 'report it as alive',
    suspect: 'report it as suspect',
    dead: 'report it as dead',
  },
}
