import { defineFlow } from '../../machine/flow.ts'
import { decisionEdges } from './flow/decision-edges.ts'
import { decisionNodes } from './flow/decision-nodes.ts'

/** Flowchart of one evaluation, from metrics to scaling action. CPU and memory are ratios; requests are per second. */
export const decisionFlow = defineFlow({
  title: 'Scaling decision',
  rows: {
    tall: [
      '. metrics',
      '. evaluate',
      'scaleUp hold scaleDown',
      '. cooling',
      'atLimit limits skip',
      '. apply',
      '. startCooldown',
    ],
  },
  subject: 'Evaluation',
  isControlLoop: true,
  nodes: decisionNodes,
  edges: decisionEdges,
})

/** Flowchart edge name. These names appear in shared links and must not change. */
export type DecisionEdge = keyof typeof decisionEdges
