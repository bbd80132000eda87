import type { DesignWording } from '../../../contract/design/design-wording.ts'

/** The controller's vocabulary in plain words. */
export const wording: DesignWording = {
  triggers: {
    'window ends': 'a metrics window ends',
    alarm: 'the analysis fails a window',
    release: 'a release starts',
  },
  conditions: {
    'new errors > {5%}': 'the new version fails {} of requests',
    'new errors > old errors': 'the new version fails more often than the old one',
    'requests seen >= {50}': 'the window has {} [response|responses]',
    'share >= {50%}': 'the new version gets {} of the traffic',
    'alarms >= {2}': '{} [window has|windows have] failed',
  },
  actions: {
    'go on': 'follow the plan',
    hold: 'restart the pause',
    widen: 'advance to the next step',
    'widen {10%}': 'shift {} more traffic',
    'roll back': 'roll back',
  },
}
