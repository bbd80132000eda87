import type { FurtherRun, FurtherRuns } from '../../../course/model/further-run.ts'

const crash = { at: 15_000, do: 'crash', with: { node: 1 } }

const detectsAlone: FurtherRun = {
  title: 'React to a crash within 10 s when no other node can report it',
  acts: [...[2, 3, 4, 5, 6, 7].map((node) => ({ at: 100, do: 'leave', with: { node } })), crash],
  until: 35_000,
  goals: [{ probe: 'trustedDead', atMost: 10_000 }],
  miss:
    'The other nodes have left, and node 1 stayed marked alive after its crash. The detector must act on its own ' +
    'failed probes too.',
}

const declaresDead: FurtherRun = {
  title: 'Declare a crashed node dead within 30 s',
  acts: [crash],
  until: 55_000,
  goals: [{ probe: 'unburied', atMost: 30_000 }],
  miss: 'Node 1 crashed, but 30 s later your detector had not declared it dead.',
}

export const furtherRuns: FurtherRuns = {
  designs: {
    notice: [detectsAlone],
    suspect: [declaresDead, detectsAlone],
    return: [detectsAlone],
    group: [detectsAlone],
  },
}
