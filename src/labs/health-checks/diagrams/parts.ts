import { checkMachine } from '../../../engines/health/check-machine.ts'
import { containerMachine } from '../../../engines/health/container-machine.ts'
import { createPartRegistry, type Drawable } from '../../../machine/part.ts'
import { CHECK_COUNT, checkLabels, hostName } from '../model/topology.ts'
import { responseFlow } from './response-flow.ts'

const names = {
  replica: hostName,
  container: hostName,
  check: (id: number): string => `${hostName(Math.floor(id / CHECK_COUNT))}/${checkLabels[id % CHECK_COUNT]}`,
}

/** Makes a diagram's messages name pods and checks as the picture does. */
const withNames = <D extends Drawable>(diagram: D): D => ({
  ...diagram,
  partText: (key) => ({ ...diagram.partText(key), names }),
})

/** Assigns numeric ids to the transitions in this lab's diagrams. */
export const partRegistry = createPartRegistry({
  flow: withNames(responseFlow),
  check: withNames(checkMachine),
  container: withNames(containerMachine),
})
