import { describe, expect, test } from 'vitest'
import type { AnyLab } from '../../../src/contract/lab.ts'
import { defaults } from '../../../src/contract/param.ts'
import { type Field, formOf, type Section } from '../../../src/system/format/field.ts'
import { callSection, faultSection, serviceSection, trafficSection } from '../../../src/system/format/fields.ts'
import { operationSection, routeSection } from '../../../src/system/format/operation-fields.ts'
import { poolSection, serverFields } from '../../../src/system/format/pool-fields.ts'
import { system } from '../../../src/system/lab.ts'
import { queueSection } from '../../../src/system/mechanisms/queue/format.ts'
import { Run } from '../run.ts'

// No setting is silently without effect. Every field of the format is changed in a small system under faults.

type Mapping = Readonly<Record<string, unknown>>

/** An overload, a crash, a failing dependency and a release, so that every controller has to act. */
const faults = [
  { at: '3s', for: '6s', service: 'api', slow: 8 },
  { at: '12s', for: '1s', service: 'api', crash: 1 },
  { at: '17s', for: '5s', service: 'db', errors: 1 },
  { at: '25s', service: 'api', deploy: true },
]
const UNTIL = 34_000
const SAMPLE_INTERVAL = 2000

const api = { replicas: 2, workers: 2, serviceTime: '60ms', startupTime: '2s', calls: { db: {} } }
const traffic = { to: 'api', rate: 20, timeout: '1s' }

const serving = (own: Mapping, source: Mapping = {}): Mapping => ({
  traffic: { ...traffic, ...source },
  services: { api: { ...api, ...own }, db: {} },
  faults,
})

const consuming = (own: Mapping, queue: Mapping = {}): Mapping => ({
  services: { api: { ...api, ...own }, db: {} },
  queues: { jobs: { consumer: 'api', rate: 20, visibilityTimeout: '3s', ...queue } },
  faults,
})

/** `web` is in front of an `api` that has a rate limit. It takes the keys `web`, and may call `other` as well. */
const calling = (web: Mapping, source: Mapping = { ...traffic, to: 'web' }, own: Mapping = {}): Mapping => ({
  traffic: source,
  services: {
    web,
    api: { ...api, replicas: 3, rateLimit: { rate: 18 }, idleTimeout: '100ms', ...own },
    db: {},
    other: {},
  },
  faults,
})

const probes = [
  { period: '1s', timeout: '200ms' },
  { period: '1s', checkDependencies: true },
  // Every worker is busy, also in a replica that has just restarted, and the autoscaler ignores unready replicas.
  {
    period: '1s',
    timeout: '100ms',
    around: { serviceTime: '500ms', endpointDelay: '10s', autoscaler: { max: 6, period: '2s' } },
  },
]

/**
 * By mechanism, mappings of which at least one exercises each field. `around` holds keys for the enclosing mapping.
 * Without an entry, the mechanism's defaults must do.
 */
const declared: Readonly<Record<string, readonly Mapping[]>> = {
  rateLimit: [{ rate: 15 }],
  loadShedding: [{}, { policy: 'codel' }],
  memory: [{ limit: '20Mi', perRequest: '2Mi' }],
  autoscaler: [{ min: 1, max: 4, period: '2s', scaleDownWindow: '4s', around: { cpuTime: '30ms' } }],
  startupProbe: [
    {
      period: '1s',
      failureThreshold: 5,
      around: { workers: 1, serviceTime: '5s', startupTime: '500ms', endpointDelay: '10s' },
    },
    ...probes,
  ],
  readinessProbe: probes,
  livenessProbe: probes,
  retry: [{ backoff: '100ms' }],
  breaker: [
    { profile: 'resilience4j', windowCalls: 10, minimumCalls: 5, openWait: '1s' },
    { profile: 'hystrix', openWait: '1s' },
    { profile: 'gobreaker', openWait: '1s' },
  ],
  cache: [{ ttl: '1s', keys: 20, server: 'other' }],
  outlierDetection: [
    { consecutiveErrors: 2, maxEjectionPercent: 1, baseEjectionTime: '2s', interval: '1s' },
    { consecutiveErrors: 2 },
    { consecutiveErrors: 1, maxEjectionPercent: 1, baseEjectionTime: '500ms', interval: '100ms', panicThreshold: 0 },
  ],
}

/** A place where a section can stand. */
interface Place {
  readonly section: Section
  readonly build: (mapping: Mapping) => Mapping
  /** Mappings for the section's own fields. Its mechanisms are added to the first. */
  readonly bases?: readonly Mapping[]
  /** Whether a warning may take the place of an effect. Elsewhere, each field must change the run. */
  readonly mayWarn?: true
}

const serviceBases = [
  {},
  { distribution: 'lognormal', calls: { db: {}, again: { to: 'db' } }, autoscaler: { max: 4, period: '2s' } },
]
const operationBases = [{}, { distribution: 'lognormal', calls: { db: { repeat: 2 } } }]
const job = { operation: 'job' }
const backlog = { metric: 'backlog', min: 1, max: 6, period: '1s', scaleDownWindow: '2s' }
const source = (own: Mapping): Mapping => calling({ calls: ['other'] }, { to: 'api', timeout: '500ms', ...own })

const places: Readonly<Record<string, Place>> = {
  service: {
    section: serviceSection,
    build: serving,
    bases: [...serviceBases, { endpointDelay: '2s' }],
  },
  'server of a pool': {
    section: { ...serviceSection, fields: serverFields, sections: {} },
    build: (own) => calling({ calls: { api: { latency: '20ms' } }, pools: { api: {} } }, undefined, own),
  },
  consumer: { section: serviceSection, build: consuming, bases: serviceBases, mayWarn: true },
  'backlog autoscaler': {
    section: serviceSection.sections!['autoscaler']!,
    build: (autoscaler) => consuming({ autoscaler }),
    bases: [backlog],
  },
  operation: {
    section: operationSection,
    build: (own) => serving({ calls: {}, cores: 1, operations: { job: own } }, job),
    bases: operationBases,
  },
  'operation of a consumer': {
    section: operationSection,
    build: (own) => consuming({ calls: {}, cores: 1, operations: { job: own } }, job),
    bases: operationBases,
    mayWarn: true,
  },
  queue: { section: queueSection, build: (own) => consuming({}, own) },
  traffic: { section: trafficSection, build: source, bases: [{ rate: 20 }, { rate: 20, retry: {} }] },
  'closed-loop clients': {
    section: { ...trafficSection.variant!.section, sections: {} },
    build: source,
    bases: [
      { clients: 15, thinkTime: '500ms', thinkDistribution: 'constant' },
      { clients: 30, retry: {} },
    ],
  },
  call: {
    section: callSection,
    build: (own) => calling({ parallel: true, calls: { api: own, other: {} } }),
    bases: [{ timeout: '500ms' }, { timeout: '500ms', retry: {} }],
  },
  transaction: {
    section: { ...callSection, fields: { transaction: callSection.fields['transaction']! }, sections: {} },
    build: (own) => calling({ calls: { other: own, api: {} }, pools: { other: { size: 1 } } }),
  },
  'route entry': {
    section: { ...routeSection, fields: { weight: routeSection.fields['weight']! }, sections: {} },
    build: (own) => calling({ route: { api: own, other: {} } }),
  },
  pool: {
    section: poolSection,
    build: (own) => calling({ calls: { api: { latency: '20ms' } }, pools: { api: own } }),
    bases: [{ size: 3 }],
  },
  fault: {
    section: faultSection,
    build: (own) => ({ ...serving({}), faults: [{ at: '2s', ...own }] }),
    bases: [{ slow: 8 }, { errors: 0.5 }, { crash: 1 }, { spike: 2 }].map((own) => ({ service: 'api', ...own })),
  },
}

/** The first two need a pool, and have places of their own. The model's tests cover these kinds of fault. */
const SKIPPED = ['service.idleTimeout', 'call.transaction', 'fault.burst', 'fault.badRelease', 'fault.deploy']

const ladders = {
  integer: [3, 1, 30],
  number: [4, 0.1],
  duration: ['5s', '20ms', '1s', '1ms'],
  ratio: [0.9, 0.1],
  rate: [5],
  size: ['18Mi', '1Mi'],
  amount: [0, 2],
  switch: [true, false],
}

const valuesOf = (field: Field): readonly unknown[] =>
  field.kind === 'choice' ? Object.keys(field.options) : ladders[field.kind]

const labOf = (spec: Mapping): AnyLab | undefined => system.derive!(JSON.stringify(spec)).lab

/** What users and operators see. A timer that changes none of it is no effect. */
const OBSERVED = /^(succeeded|failed|meanLatency|jobs\.(processed|meanLatency)|api\.(replicas|restarts|outdated))$/

function* observe(lab: AnyLab): Generator<string> {
  const run = new Run(lab)
  const observed = Object.keys(lab.probes).filter((probe) => OBSERVED.test(probe))
  for (let time = SAMPLE_INTERVAL; time <= UNTIL; time += SAMPLE_INTERVAL) {
    run.simulation.advance({ time, event: Infinity })
    yield observed.map((probe) => run.read(probe)).join()
  }
}

const baselines = new Map<string, readonly string[]>()

function differs(base: Mapping, changed: AnyLab): boolean {
  const key = JSON.stringify(base)
  if (!baselines.has(key)) baselines.set(key, [...observe(labOf(base)!)])
  const expected = baselines.get(key)!.values()
  for (const sample of observe(changed)) if (sample !== expected.next().value) return true
  return false
}

const warnsAbout = (lab: AnyLab, keys: readonly string[]): boolean =>
  lab.specWarnings!(defaults(lab.params) as never).some(({ message }) =>
    keys.some((key) => message.includes(`“${key}” has no effect`)),
  )

/** Whether some value of a field changes the run of one of the mappings, or gets a permitted warning. */
function isNoticed({ bases = [{}], build, mayWarn }: Place, path: readonly string[], field: Field): boolean {
  const key = path.at(-1)!
  return valuesOf(field).some((value) =>
    bases.some((base) => {
      if (value === (base[key] ?? field.default)) return false
      const changed = labOf(build({ ...base, [key]: value }))
      return changed !== undefined && ((mayWarn && warnsAbout(changed, path)) || differs(build(base), changed))
    }),
  )
}

function listSilent(place: Place, path: readonly string[]): readonly string[] {
  const [first = {}] = place.bases ?? []
  const { fields, sections = {} } = formOf(place.section, (key) => first[key])
  const own = Object.entries(fields).flatMap(([key, field]) =>
    // A structural key selects another set of fields.
    field.structural && path.length === 1
      ? []
      : isNoticed(place, [...path, key], field)
        ? []
        : [[...path, key].join('.')],
  )
  const nested = Object.entries(sections).flatMap(([key, section]) => {
    const build = ({ around, ...mapping }: Mapping): Mapping =>
      place.build({ ...first, ...(around as Mapping | undefined), [key]: mapping })
    return listSilent({ ...place, section, build, bases: declared[key] ?? [{}] }, [...path, key])
  })
  return [...own, ...nested]
}

describe('every field changes the run, or gives a warning', () => {
  test.each(Object.entries(places))('%s', (name, place) => {
    expect(listSilent(place, [name]).filter((path) => !SKIPPED.includes(path))).toEqual([])
  })
})
