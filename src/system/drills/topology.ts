import type { Millis } from '../../base/units.ts'
import type { Dice } from './dice.ts'
import type { Domain } from './domains.ts'

/**
 * The kinds of generated system. `ordinary` has short requests from open-loop clients with a timeout, and each other
 * shape adds a feature that makes incidents harder to assess.
 */
export const shapes = [
  'ordinary',
  'noTimeouts',
  'closedLoop',
  'rareOperation',
  'longJobs',
  'rollout',
  'outage',
] as const

export type Shape = (typeof shapes)[number]

export const MIN_SERVICES = 4
export const MAX_SERVICES = 25

export interface Link {
  readonly to: Node
  readonly probability: number
  readonly optional: boolean
  /** Whether only the rare operation makes the call. */
  readonly isRare: boolean
  /** Present if the call is cached. */
  cache?: { readonly server: Node | undefined }
}

export interface Node {
  readonly name: string
  readonly role: 'service' | 'database' | 'cache' | 'consumer'
  readonly serviceTime: Millis
  readonly parallel: boolean
  readonly links: Link[]
}

/** Who calls whom, without any capacity or policy. */
export interface Topology {
  /** The first is the entry service, and a caller comes before the services that it calls. */
  readonly nodes: readonly Node[]
  readonly queue: { readonly name: string; readonly consumer: Node; readonly producer: Node | undefined } | undefined
}

/** Each chooses the caller of a new service: a chain, a fan-out, a binary tree or an irregular tree. */
const layouts: readonly ((services: readonly Node[], dice: Dice) => Node)[] = [
  (services, dice) => (services.length < 6 ? services.at(-1)! : dice.pick(services)),
  (services, dice) => dice.pick(services.slice(0, Math.ceil(services.length / 6))),
  (services) => services[Math.floor((services.length - 1) / 2)]!,
  (services, dice) => dice.pick(services),
]

const serviceTimes: Readonly<Record<Node['role'], readonly Millis[]>> = {
  service: [20, 30, 50, 80, 120, 200],
  database: [40, 60, 100, 150, 250],
  cache: [1, 2],
  consumer: [200, 400, 800],
}
const JOB_TIMES: readonly Millis[] = [60_000, 90_000, 120_000]

function connect(from: Node, to: Node, options: Partial<Link> = {}): void {
  if (from.links.every((link) => link.to !== to))
    from.links.push({ to, probability: 1, optional: false, isRare: false, ...options })
}

/** Creates a graph of exactly `size` services, whose service times are divided by `speedup`. */
export function createTopology(dice: Dice, domain: Domain, shape: Shape, size: number, speedup = 1): Topology {
  const nodes: Node[] = []
  function add(name: string, role: Node['role'], times = serviceTimes[role]): Node {
    nodes.push({
      name,
      role,
      serviceTime: Math.ceil(dice.pick(times) / speedup),
      parallel: dice.chance(0.3),
      links: [],
    })
    return nodes.at(-1)!
  }
  const hasQueue = shape === 'longJobs' || (size > 4 && dice.chance(0.35))
  const hasCacheServer = size > 6 && shape !== 'noTimeouts' && dice.chance(0.4)
  const extras =
    shape === 'noTimeouts' ? 0 : Math.max(Number(shape === 'outage'), dice.between(0, Math.floor(size / 7)))
  const rest = size - extras - [hasQueue, hasCacheServer, shape === 'rareOperation'].filter(Boolean).length
  const databases = Math.max(1, Math.round(rest * 0.3), rest - 1 - domain.services.length)

  const services = [add(domain.entry, 'service', [5, 10, 20])]
  const chooseCaller = dice.pick(layouts)
  for (const name of dice.shuffle(domain.services).slice(0, rest - databases - 1)) {
    const caller = chooseCaller(services, dice)
    const service = add(name, 'service')
    connect(caller, service, { probability: caller.links.length > 1 ? dice.pick([1, 0.5, 0.3]) : 1 })
    if (services.length > 3 && dice.chance(0.2)) connect(dice.pick(services), service, { probability: 0.3 })
    services.push(service)
  }
  for (const name of dice.shuffle(domain.extras).slice(0, extras))
    connect(dice.pick(services), add(name, 'service'), { optional: true })
  const rare = shape === 'rareOperation' ? add(domain.rare[1], 'service', [200, 400, 800]) : undefined
  if (rare) connect(services[0]!, rare, { isRare: true })
  const [queue, consumerName] = shape === 'longJobs' ? domain.jobs : domain.messages
  const consumer = hasQueue ? add(consumerName, 'consumer', shape === 'longJobs' ? JOB_TIMES : undefined) : undefined

  const owners = dice.shuffle(services).toSorted((a, b) => Math.sign(a.links.length) - Math.sign(b.links.length))
  const stores = owners.slice(0, databases).map((owner) => {
    const database = add(`${owner.name}-db`, 'database')
    connect(owner, database)
    return { database, link: owner.links.at(-1)! }
  })
  for (const user of [rare, consumer, dice.pick(services)])
    if (user && dice.chance(0.6)) connect(user, dice.pick(stores).database)
  const server = hasCacheServer ? add('redis', 'cache') : undefined
  for (const [index, { link }] of stores.entries())
    if ((server && index === 0) || (shape !== 'longJobs' && dice.chance(0.25))) link.cache = { server }
  const producer = shape === 'longJobs' || dice.chance(0.3) ? undefined : dice.pick(services)
  return { nodes, queue: consumer && { name: queue, consumer, producer } }
}
