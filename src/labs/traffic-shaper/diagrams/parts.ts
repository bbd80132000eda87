import { codelMachine } from '../../../engines/backpressure/codel-machine.ts'
import { callQualityMachine } from '../../../engines/call-quality.ts'
import { fqMachine, htbMachine } from '../../../engines/scheduling/machines.ts'
import { packetFlow } from '../../../engines/scheduling/packet-flow.ts'
import { createPartRegistry } from '../../../machine/part.ts'
import { schedulerFlow } from './scheduler-flow.ts'

export const partRegistry = createPartRegistry({
  packet: packetFlow,
  calls: callQualityMachine,
  htb: htbMachine,
  fq: fqMachine,
  codel: codelMachine,
  scheduler: schedulerFlow,
})
