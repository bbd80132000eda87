import { durationParam, group, numberParam, ratioParam } from '../../../contract/declare.ts'
import { CPU_RANGE, MEMORY_RANGE, whenPolicy } from './conditions.ts'

/** Instance lifecycle, capacity, resource usage and crash rate. */
export const instanceParams = group('faults', {
  startUp: durationParam(30_000, 'Startup time', 'Time from scheduling an instance until it serves requests.', {
    min: 0,
    max: 1_200_000,
    step: 1000,
  }),
  startUpSpread: ratioParam(0.1, 'Startup time variation', 'Maximum random deviation from the startup time.', {
    advanced: true,
  }),
  warmUp: durationParam(
    0,
    'Warm-up time',
    'Time after startup during which cold caches and JIT compilation slow an instance down.',
    { min: 0, max: 600_000, step: 1000, advanced: true },
  ),
  warmSpeed: ratioParam(0.5, 'Warm-up capacity', 'Percentage of full capacity available during warm-up.', {
    min: 0.01,
    advanced: true,
  }),
  startCpu: ratioParam(0.3, 'Startup CPU', 'CPU utilization of a starting instance. Affects only the HPA.', {
    max: 2,
    advanced: true,
  }),
  termination: durationParam(
    20_000,
    'Termination time',
    'Time that a removed instance takes to drain. It is billed until then.',
    {
      min: 0,
      max: 600_000,
      step: 1000,
      advanced: true,
    },
  ),
  places: numberParam(
    200,
    'instances',
    'Cluster capacity',
    'Number of instances that fit on the nodes. Any others stay pending.',
    { min: 1, max: 200, advanced: true },
  ),
  capacity: numberParam(250, '/s', 'Instance capacity', 'Requests per second that an instance serves at 100% CPU.', {
    min: 10,
    max: 2000,
    step: 10,
    scale: 'log',
    advanced: true,
  }),
  heavier: numberParam(
    1,
    'x',
    'Work per request',
    'Multiplies the CPU cost of each request. Doubling it halves the capacity.',
    { min: 0.5, max: 10, step: 0.5, scale: 'log' },
  ),
  burstCpu: numberParam(
    1,
    'x',
    'CPU limit',
    'Maximum CPU usage as a multiple of the CPU request (resources.limits.cpu).',
    { min: 1, max: 4, step: 0.25, advanced: true },
  ),
  serviceTime: durationParam(80, 'Service time', 'Time to process a request, excluding queueing.', {
    min: 1,
    max: 5000,
    advanced: true,
  }),
  podCpu: numberParam(
    1,
    'CPUs',
    'CPU request',
    'Cores per pod that count as 100% utilization (resources.requests.cpu).',
    {
      ...CPU_RANGE,
      advanced: true,
      shownWhen: whenPolicy('hpa'),
      whyIneffective: ({ hpaCpuBy, hpaOnCpu }) =>
        hpaOnCpu && hpaCpuBy === 'value'
          ? undefined
          : 'Only a CPU target in cores uses it. For a larger request, raise Instance capacity (capacity) by the same factor.',
    },
  ),
  podMemory: numberParam(
    1024,
    'MiB',
    'Memory request',
    'Memory per pod that counts as 100% utilization (resources.requests.memory).',
    {
      ...MEMORY_RANGE,
      advanced: true,
      shownWhen: whenPolicy('hpa'),
      whyIneffective: ({ hpaMemoryBy, hpaOnMemory }) =>
        hpaOnMemory && hpaMemoryBy === 'value'
          ? undefined
          : 'Only a memory target in MiB uses it. To simulate a larger request, lower Idle memory and Memory per request.',
    },
  ),
  memoryAtRest: ratioParam(0.2, 'Idle memory', 'Memory utilization of an instance with no requests.', {
    advanced: true,
  }),
  memoryPerRequest: ratioParam(
    0.012,
    'Memory per request',
    'Additional memory utilization for each in-flight or queued request.',
    { max: 0.1, step: 0.001, advanced: true },
  ),
  crashRate: numberParam(
    0,
    '',
    'Crashes per hour',
    'Average number of random crashes per hour. Crashed instances are replaced.',
    {
      min: 0,
      rateUnit: '/h',
      max: 600,
      step: 10,
    },
  ),
})
