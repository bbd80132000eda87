import { defineFlow } from '../../machine/flow.ts'
import { hpaEdges } from './flow/hpa-edges.ts'
import { hpaNodes } from './flow/hpa-nodes.ts'

/** Flowchart of the Kubernetes HPA algorithm, from metrics to replica count. */
export const hpaFlow = defineFlow({
  title: 'Horizontal Pod Autoscaler',
  subject: 'Evaluation',
  isControlLoop: true,
  rows: {
    tall: ['. replicas . keep', 'unknown ratio . outcome rescale', '. largest . policies', '. . window'],
    narrow: [],
  },
  nodes: hpaNodes,
  edges: hpaEdges,
})

/** Flowchart edge name. These names appear in shared links and must not change. */
export type HpaEdge = keyof typeof hpaEdges
