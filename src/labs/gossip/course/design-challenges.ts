import type { FurtherCheck } from '../../../contract/check.ts'
import type { FurtherDesignChecks } from '../../../course/model/design-challenge.ts'

const crash = { at: 15_000, do: 'crash', with: { node: 1 } }

const detectsAlone = (seconds: number): FurtherCheck => ({
  title: `React to a crash within ${seconds} s when no other node can report it`,
  acts: [...[2, 3, 4, 5, 6, 7].map((node) => ({ at: 100, do: 'leave', with: { node } })), crash],
  until: 35_000,
  goals: [{ probe: 'trustedDead', atMost: seconds * 1000 }],
  misses: [
    {
      text:
        'The other nodes have left, and node 1 stayed marked alive after its crash. The detector must act on its own ' +
        'failed probes too.',
    },
  ],
})

const readmits: FurtherCheck = {
  title: 'Mark a restarted node alive within 12 s',
  acts: [crash, { at: 35_000, do: 'restart', with: { node: 1 } }],
  until: 60_000,
  goals: [{ probe: 'doubtedAlive', atMost: 12_000 }],
  misses: [
    {
      text: 'Node 1 restarted and announced that it is alive, but your detector did not mark it alive in time.',
    },
  ],
}

const declaresDead: FurtherCheck = {
  title: 'Declare a crashed node dead within 30 s',
  acts: [crash],
  until: 55_000,
  goals: [{ probe: 'unburied', atMost: 30_000 }],
  misses: [{ text: 'Node 1 crashed, but 30 s later your detector had not declared it dead.' }],
}

const staysDoubted: FurtherCheck = {
  title: 'Never mark a crashed node alive again unless it refutes',
  // No verdict arrives before the detector's own timers end.
  fixed: { suspicionMultiplier: 100 },
  acts: [crash],
  expects: [
    {
      from: crash.at + 12_000,
      until: crash.at + 80_000,
      probe: 'trustedDead',
      measures: 'increase',
      atMost: 0,
      text:
        'Node 1 crashed and was suspected, but {state} marks it alive again although it has sent nothing. Only a ' +
        'refutation may end a suspicion in its favour.',
    },
  ],
}

export const further: FurtherDesignChecks = {
  notice: [detectsAlone(10)],
  suspect: [declaresDead, detectsAlone(10), staysDoubted],
  return: [detectsAlone(4), readmits],
  group: [detectsAlone(10), readmits],
}
