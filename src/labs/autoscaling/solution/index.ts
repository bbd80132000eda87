import type { Anchor, Solution } from '../../../contract/solution.ts'
import type { params } from '../params/index.ts'

type Anchors = Readonly<Record<string, readonly Anchor[]>>

const recommend = ['const change =']
const apply: readonly Anchor[] = ['const desired =', 'return desired']
const startCooldown: readonly Anchor[] = [['this.lastAction = now', 'this.cooldown =']]

const scalerAnchors: Anchors = {
  'decision.reads': recommend,
  'decision.asksUp': recommend,
  'decision.asksDown': recommend,
  'decision.skips': ['if (this.inCooldown(now))'],
  'decision.free': ['const desired ='],
  'decision.bounds': ['desired === current'],
  'decision.applies': apply,
  'decision.corrects': ['this.clamp(current) !== current'],
  'decision.starts': startCooldown,
  'machine.exceeds': apply,
  'machine.underuses': apply,
  'machine.added': startCooldown,
  'machine.removed': startCooldown,
  'machine.addedFreely': startCooldown,
  'machine.removedFreely': startCooldown,
  'machine.expires': [['private inCooldown', 'return']],
}

const thresholdAnchors: Anchors = {
  ...scalerAnchors,
  'decision.above': ['cpu > rule.upper'],
  'decision.below': ['cpu < rule.lower'],
  'decision.between': ['Inside the dead band'],
}

const matrixAnchors: Anchors = {
  ...scalerAnchors,
  'decision.above': [['cpu > high.cpu', 'return']],
  'decision.below': [['cpu < idleCpu', 'return -1']],
  'decision.between': ['No row of the matrix'],
}

export const solutions: readonly Solution<typeof params>[] = [
  {
    key: 'autoscaler',
    title: 'Autoscaler with cooldown',
    limits: 'It omits metric collection, target tracking, forecasts and the Kubernetes HPA.',
    requires: { policy: ['thresholds', 'matrix'], cooldownFrom: ['decision'], inCooldown: ['evaluates'] },
    diagrams: () => ['machine', 'decision'],
    external: ['decision.backlogs', 'decision.crashes'],
    anchors: ({ policy }) => (policy === 'matrix' ? matrixAnchors : thresholdAnchors),
  },
]
