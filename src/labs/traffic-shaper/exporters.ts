import type { Exporter } from '../../contract/tools.ts'
import { applicable, fileText } from '../../formats/export.ts'
import { validated } from '../../formats/export-evidence.ts'
import {
  FULL_PACKET_BYTES,
  getClassifierField,
  getSchedulerClasses,
  hasShaper,
  rootRate,
  totalGuaranteedRate,
} from './model/world.ts'
import { classLabels, params, type ShaperParams, type TrafficClassName, trafficTypes } from './params.ts'

/** The DS field of each type: EF, AF41, best effort and CS1 (RFC 4594). */
export const diffServFields = { calls: 0xb8, film: 0x88, web: 0, uploads: 0x20 }

const mbit = (rate: number): string => `${Number(rate.toFixed(5))}mbit`

function match(name: TrafficClassName): string {
  const home = name === 'homeA' || name === 'homeB'
  const field = home
    ? `src 192.168.${name === 'homeA' ? 1 : 2}.0/24`
    : `dsfield 0x${diffServFields[name].toString(16)} 0xfc`
  return `protocol ip prio 1 u32 match ip ${field}`
}

const heading = (values: ShaperParams): string =>
  `# Guarantees: ${values.scheduler === 'htb' ? mbit(totalGuaranteedRate(values)) : 'none'}. Line rate: ${mbit(values.lineRate)}.`

/** The HTB root's burst options, unless they are tc's defaults. */
const rootBursts = ({ rootBurst, rootCburst }: ShaperParams): string =>
  rootBurst === params.rootBurst.default && rootCburst === params.rootCburst.default
    ? ''
    : ` burst ${rootBurst} cburst ${rootCburst}`

/**
 * Yields the tc commands for a qdisc with handle `id` under `parent`, including its classes, filters and child qdiscs.
 */
function* qdisc(values: ShaperParams, parent: string, id: number): Iterable<string> {
  const { quantum, room: capacity, scheduler } = values
  const add = (kind: string): string => `tc qdisc add dev eth0 handle ${id}: ${parent} ${kind}`
  const names = getSchedulerClasses(values)
  const minor = (name: TrafficClassName) =>
    (scheduler === 'priority' ? values[`${name}Priority`] : names.indexOf(name)) + 1
  const defaultClass = minor(names.includes('web') ? 'web' : 'homeB')
  const kind = scheduler === 'wfq' ? 'qfq' : 'drr'

  if (scheduler === 'fifo') yield add(`pfifo limit ${capacity}`)
  else if (scheduler === 'fqCodel') yield add(`fq_codel target ${values.target}ms interval ${values.interval}ms noecn`)
  else if (names.length === 0) yield add(`sfq quantum ${quantum} # DRR by connection; it has no second level`)
  else if (scheduler === 'priority') yield add(`prio bands 8 priomap${` ${defaultClass - 1}`.repeat(16)}`)
  else if (scheduler === 'htb') {
    yield add(`htb default ${defaultClass} r2q ${values.r2q}`)
    yield `tc class add dev eth0 parent ${id}: classid ${id}:99 htb rate ${mbit(rootRate(values))}${rootBursts(values)}`
  } else yield add(kind)
  for (const name of names) {
    const own = `${id}:${minor(name)}`
    const rates = `rate ${mbit(values[`${name}Rate`])} ceil ${mbit(values[`${name}Ceil`])} prio ${values[`${name}Priority`]}`
    const bursts = `burst ${values[`${name}Burst`]} cburst ${values[`${name}Cburst`]}`
    const weight = scheduler === 'roundRobin' ? 1 : values[`${name}Weight`]
    const share = kind === 'qfq' ? `weight ${Math.round(weight * 10)}` : `quantum ${Math.round(weight * quantum)}`
    yield `# ${classLabels[name]}`
    if (scheduler === 'htb') yield `tc class add dev eth0 parent ${id}:99 classid ${own} htb ${rates} ${bursts}`
    else if (scheduler !== 'priority') yield `tc class add dev eth0 parent ${id}: classid ${own} ${kind} ${share}`
    yield `tc filter add dev eth0 parent ${id}: ${match(name)} flowid ${own}`
    if (names.find((other) => minor(other) === minor(name)) !== name) continue
    yield* qdisc(
      { ...values, scheduler: values.inside, between: 'mark', inside: 'fifo' },
      `parent ${own}`,
      id * 10 + minor(name),
    )
  }
  if (names.length === 0 || scheduler === 'htb' || scheduler === 'priority') return
  yield `# ${kind} drops what matches no filter, ARP included.`
  yield `tc filter add dev eth0 parent ${id}: protocol all prio 2 u32 match u32 0 0 flowid ${id}:${defaultClass}`
}

/** Yields the per-type rate limits, which apply before the qdisc. Shaped traffic is queued on an ifb device. */
function* limits(values: ShaperParams): Iterable<string> {
  for (const [index, type] of trafficTypes.filter((name) => values[`${name}Limit`] !== 'none').entries()) {
    const limit = values[`${type}Limit`]
    const burst =
      (limit === 'twoRate' ? 0 : values[`${type}Burst`]) + (limit.endsWith('Rate') ? values[`${type}Cburst`] : 0)
    const bucket = `rate ${mbit(values[`${type}${limit === 'twoRate' ? 'Ceil' : 'Rate'}`])} burst ${burst}`
    const filter = `tc filter add dev eth0 egress ${match(type)} action`
    if (index === 0) yield 'tc qdisc add dev eth0 clsact'
    if (limit.endsWith('Rate')) yield '# This drops red. To drop yellow before green, mark it and use gred.'
    if (limit === 'shape') {
      yield `ip link add ifb-${type} up type ifb`
      yield `tc qdisc add dev ifb-${type} root tbf ${bucket} limit ${values.room * FULL_PACKET_BYTES}`
      yield `${filter} mirred egress redirect dev ifb-${type}`
    } else yield `${filter} police ${bucket} conform-exceed drop`
  }
}

/** Removes an earlier configuration. `tc … add` would otherwise fail and leave the old limits in force. */
function* cleanup(): Iterable<string> {
  yield '# Remove the previous setup. Deleting clsact also removes any other ingress and egress filters on eth0.'
  yield 'tc qdisc del dev eth0 root 2>/dev/null || true'
  yield 'tc qdisc del dev eth0 clsact 2>/dev/null || true'
  for (const type of trafficTypes) yield `ip link del ifb-${type} 2>/dev/null || true`
}

function* script(values: ShaperParams): Iterable<string> {
  const root = values.overhead > 0 ? `root stab overhead ${values.overhead}` : 'root'
  const shaped = hasShaper(values)
  const tbf = `tbf rate ${mbit(rootRate(values))} burst ${values.shaperBurst} limit ${values.room * FULL_PACKET_BYTES}`
  yield '# Device, marks and addresses are examples. The filters match IPv4, and see addresses after NAT.'
  if (values.overhead > 0) yield '# Linux already counts the 14-byte Ethernet header. Subtract it from the overhead.'
  yield* cleanup()
  if (shaped) yield `tc qdisc add dev eth0 handle 1: ${root} ${tbf}`
  yield* qdisc(values, shaped ? 'parent 1:1' : root, 2)
  yield* limits(values)
}

function* cake(values: ShaperParams): Iterable<string> {
  const tins =
    getClassifierField(values) === 'mark' || (getSchedulerClasses(values).length > 0 && values.inside === 'priority')
  const isolation = getClassifierField(values) === 'household' ? 'dual-srchost nat' : 'flows'
  const sharing = `${tins ? 'diffserv4' : 'besteffort'} ${isolation}`
  yield '# CAKE combines shaping and per-flow queues. It uses its own traffic class shares and per-host fairness.'
  yield* cleanup()
  yield `tc qdisc replace dev eth0 root cake bandwidth ${mbit(rootRate(values))} overhead ${values.overhead} ${sharing}`
}

function* container({ lineRate, roundTrip, uploadsBurst, uploadsRate }: ShaperParams): Iterable<string> {
  yield '# Rate and burst of the Uploads class for the CNI bandwidth plugin, both in bits.'
  yield `# A burst of ${uploadsBurst} bytes passes at full speed and occupies the link for ` +
    `${(uploadsBurst / lineRate / 125).toFixed(1)} ms.`
  yield `# A plugin that polices instead needs a burst of rate × round trip: ${Math.ceil(uploadsRate * 125 * roundTrip)} bytes.`
  yield `echo '{ "type": "bandwidth", "egressRate": ${Math.round(uploadsRate * 1e6)}, "egressBurst": ${uploadsBurst * 8} }'`
}

const hasRateLimit = (values: ShaperParams): boolean => trafficTypes.some((type) => values[`${type}Limit`] !== 'none')

const tcLimitations = (values: ShaperParams): readonly string[] =>
  applicable(
    values.scheduler === 'roundRobin' &&
      'Linux has no per-packet round robin, so this script shares bytes equally instead.',
    values.scheduler !== 'fqCodel' &&
      getClassifierField(values) === 'connection' &&
      'Per-connection scheduling uses sfq, which has its own queue limit and no child qdiscs.',
    trafficTypes.some((type) => values[`${type}Limit`].endsWith('Rate')) &&
      'The policer drops only red packets. It does not drop yellow packets before green ones.',
  )

const cakeLimitations = (values: ShaperParams): readonly string[] =>
  applicable(
    values.scheduler !== 'fqCodel' &&
      'CAKE replaces the simulated scheduler. Class rates, weights and priorities are not configurable.',
    values.scheduler === 'fqCodel' &&
      (values.target !== 5 || values.interval !== 100) &&
      'This command uses CAKE’s default CoDel target and interval.',
    hasShaper(values) &&
      values.shaperBurst > params.shaperBurst.default &&
      'CAKE paces every packet and has no burst setting, so the shaper’s burst is omitted.',
    hasRateLimit(values) && 'CAKE has no per-class rate limits, so they are omitted.',
  )

const cniLimitations = (values: ShaperParams): readonly string[] =>
  applicable(
    values.uploadsLimit !== 'shape' &&
      'The bandwidth plugin shapes uploads with a token bucket, which was not simulated.',
    (values.scheduler !== 'fifo' || values.shapedTo > 0 || hasRateLimit({ ...values, uploadsLimit: 'none' })) &&
      'The plugin limits one pod. The link’s scheduler and all other rate limits are omitted.',
  )

const shellScript = (lines: typeof script) =>
  ({ language: 'shell', text: (values: ShaperParams) => fileText([heading(values), ...lines(values)]) }) as const

export const exporters: readonly Exporter<typeof params>[] = [
  {
    key: 'tc',
    label: 'Linux tc',
    evidence: validated(
      'Linux tc',
      'Only HTB, TBF and FIFO were loaded. One HTB throughput check matched the simulation.',
    ),
    ...shellScript(script),
    limitations: tcLimitations,
  },
  { key: 'cake', label: 'CAKE', ...shellScript(cake), limitations: cakeLimitations },
  { key: 'cni', label: 'Containers', ...shellScript(container), limitations: cniLimitations },
]
