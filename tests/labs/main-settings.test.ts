import { expect, test } from 'vitest'
import { listMainSettings } from '../../src/contract/display/layout.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { apiGateway } from '../../src/labs/api-gateway/lab.ts'
import { deploymentController } from '../../src/labs/deployment-controller/lab.ts'
import { healthChecks } from '../../src/labs/health-checks/lab.ts'
import { splitBrain } from '../../src/labs/split-brain/lab.ts'
import { trafficShaper } from '../../src/labs/traffic-shaper/lab.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'

test.each<[string, readonly string[], AnyLab]>([
  ['stale-endpoints', ['preStop', 'grace', 'endpointLag'], deploymentController],
  ['long-lived', ['longLived', 'maxConnectionAge', 'backends'], apiGateway],
  ['disk-stall', ['electionTimeout'], splitBrain],
  ['slow-probe', ['liveTimeout', 'liveFall', 'checkMode'], healthChecks],
  ['root-burst', ['shapedTo', 'shaperBurst'], trafficShaper],
])('the main settings of %s include %j', (preset, names, lab) => {
  const { params } = presetScenario(lab, preset)
  const visible = listMainSettings(lab, params).filter((name) => lab.params[name].shownWhen?.(params) !== false)
  expect(visible).toEqual(expect.arrayContaining([...names]))
})
