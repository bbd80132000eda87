import type { ProjectOptions } from '../../../design/code/project.ts'
import { listMechanismSettings } from '../../../design/hidden-controls.ts'
import { type GatewayParams, params } from '../params/index.ts'

export const projectOptions: ProjectOptions<GatewayParams> = {
  needs: { gateOrder: 'twoWalls', addressRate: 0, guard: 'breaker', tries: 1, longLived: false },
  replacedSettings: listMechanismSettings(params, [
    'backends',
    'workers',
    'maxRequests',
    'userRate',
    'userBurst',
    'globalRate',
    'globalBurst',
    'errorsInRow',
    'openWait',
    'timeout',
    'tryTimeout',
    'verifyCost',
    'skew',
    'keysEvery',
    'tokenLife',
  ]),
  mainSettings: ['userRate', 'globalRate', 'errorsInRow', 'openWait'],
  hides: ['backend'],
  unchecked: ['budget'],
  parts: {
    'gates.valid': { description: 'Your admit() accepted the token.' },
    'gates.invalid': { description: 'Your admit() returned "unauthenticated".' },
    'gates.noScope': { description: 'Your admit() returned "forbidden".' },
    'gates.afterAsked': { description: 'Your admit() accepted the scope.' },
    'gates.afterPassed': { description: 'Your admit() returned "allow".' },
    'gates.afterRefused': {
      description: 'Your admit() returned "user-limit" or "global-limit".',
      numbers: ['request'],
    },
    'tries.sent': { label: 'route()', description: 'Your route() selected a backend.' },
    'tries.nobody': { description: 'Your route() returned undefined.' },
    'backend.barred': {
      message: 'Your code opened the breaker of backend {backend}',
      description: 'Your states() reported this breaker as open.',
      numbers: ['backend'],
    },
    'breaker.barred': { label: 'your code opens it', description: 'Your states() reported this breaker as open.' },
    'breaker.failsTrial': { description: 'Your states() reported this breaker as open again.' },
  },
}
