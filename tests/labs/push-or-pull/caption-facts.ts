import type { CaptionFacts } from '../../contract/captions/figures.ts'

const changes = ['controller.changes', 'controller.unheard']

export const facts: CaptionFacts = {
  figures: {
    // The desired count is three at first.
    desired: (run) => (run.times(changes) > 0 ? run.number(run.latest(changes), 'workers') : 3),
    changeRate: (run) => run.setting('changes'),
  },
  isHarmed: (run) => run.probe('right') < run.setting('agents'),
}
