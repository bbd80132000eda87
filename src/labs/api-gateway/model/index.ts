import type { Millis } from '../../../base/units.ts'
import { createLimitChain } from '../../../engines/gateway/limits.ts'
import {
  createPassiveHealth,
  reconfigurePassiveHealth,
  sweepPassiveHealth,
} from '../../../engines/gateway/passive-health.ts'
import { createDispatcher } from '../../../kits/events.ts'
import { copyForSimulation, deepCopy } from '../../../sim/copy.ts'
import type { Model } from '../../../sim/model.ts'
import { project, readStates } from '../design/code.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { backendValues, type GatewayParams } from '../params/index.ts'
import { createInvariantAudit } from './audit.ts'
import { syncBackendStates } from './backend-states.ts'
import { admitByCode } from './code-admission.ts'
import { closeExpiredConnections } from './connections.ts'
import { handleTokenVerified, receiveRequest, requestKit } from './gateway.ts'
import { resizePool } from './pool.ts'
import { type AbusiveClient, abusiveClients } from './request.ts'
import {
  countInLastSecond,
  createWorld,
  type GatewayContext,
  type GatewayEvent,
  type GatewayWorld,
  getRetryBudgetPolicy,
  INCIDENT_ERROR_RATE,
  pooledBackends,
  recentErrorRate,
  streams,
  TICK_INTERVAL,
} from './world.ts'

const abusiveClientNames = Object.keys(abusiveClients) as AbusiveClient[]

/** Returns the mean interval between an abusive client's requests, or Infinity if it is inactive. */
const gapOf = (who: AbusiveClient, params: GatewayParams): Millis =>
  who === 'poison' ? params.poisonEvery || Infinity : 1000 / params[`${who}Rate`]

/** Schedules an abusive client's next request and cancels any pending one. */
function schedule({ abuserGenerations }: GatewayWorld, who: AbusiveClient, ctx: GatewayContext): void {
  const gap = gapOf(who, ctx.params)
  abuserGenerations[who] += 1
  if (gap === Infinity) return
  const wait = who === 'poison' ? gap : ctx.random.offenders.exponential(gap)
  ctx.after(wait, { type: 'offend', who, generation: abuserGenerations[who] })
}

function tick(world: GatewayWorld, ctx: GatewayContext): void {
  const { now, params } = ctx
  const { verifier } = world
  ctx.after(TICK_INTERVAL, { type: 'tick' })
  if (now - verifier.fetchedAt >= params.keysEvery)
    Object.assign(verifier, { fetchedAt: now, unknownKeyFrom: Infinity })
  sweepPassiveHealth(world.health, now)
  if (world.code) readStates(world, ctx)
  syncBackendStates(world, ctx)
  closeExpiredConnections(world, ctx)
  world.history = [...world.history.slice(-4), deepCopy(world.counts)]
  updateUserState(world, ctx)
}

/** Judges the last second's legitimate requests. Failures outrank slow responses. */
function updateUserState(world: GatewayWorld, ctx: GatewayContext): void {
  const { now } = ctx
  const { incident } = world
  const { users } = partRegistry.parts
  const hurt = recentErrorRate(world)
  const slow =
    countInLastSecond(world, (counts) => counts.slow) / countInLastSecond(world, ({ legitimate }) => legitimate)
  const wasShownSlow = world.isSlow && !incident.open
  if (slow >= 0.5 || slow < 0.25) world.isSlow = slow >= 0.5
  if (!incident.open && hurt >= INCIDENT_ERROR_RATE) {
    Object.assign(incident, { open: true, began: Math.min(now - TICK_INTERVAL, incident.lastFailureAt), lasted: NaN })
    ctx.recordPart(users.suffer, hurt)
  } else if (incident.open && hurt < 0.01) {
    Object.assign(incident, { open: false, lasted: incident.lastFailureAt - incident.began })
    ctx.recordPart(users.recover, hurt)
  }
  if (!incident.open && world.isSlow !== wasShownSlow) ctx.recordPart(world.isSlow ? users.slows : users.quickens, slow)
}

/** Simulates legitimate and abusive clients, one gateway and its backends. */
export const model: Model<GatewayParams, GatewayWorld, GatewayEvent, (typeof streams)[number]> = {
  streams,
  start(ctx) {
    const world = createWorld(ctx.params)
    requestKit.start(world, ctx)
    for (const who of abusiveClientNames) schedule(world, who, ctx)
    ctx.after(TICK_INTERVAL, { type: 'tick' })
    return world
  },
  handle: createDispatcher<GatewayWorld, GatewayEvent, GatewayContext>({
    verified: (world, { row }, ctx) => (world.code ? admitByCode : handleTokenVerified)(world, row, ctx),
    ...requestKit.handlers,
    offend(world, { who, generation }, ctx) {
      if (generation !== world.abuserGenerations[who]) return
      schedule(world, who, ctx)
      receiveRequest(world, who, ctx)
    },
    tick: (world, _event, ctx) => tick(world, ctx),
    poison: (world, _event, ctx) => receiveRequest(world, 'poison', ctx),
    tracked: (world, _event, ctx) => receiveRequest(world, 1, ctx, true),
    newKey({ verifier }, _event, { now }) {
      verifier.unknownKeyFrom = Math.min(verifier.unknownKeyFrom, now)
    },
  }),
  changed(world, before, ctx) {
    const { now, params } = ctx
    // A new instance of the learner's class knows nothing of the attempts in flight.
    if (world.code && project.configure(world, ctx)) world.requests.calls.guardGeneration.fill(-1)
    if (params.backends !== before.backends) resizePool(world, ctx)
    closeExpiredConnections(world, ctx)
    for (const [index, condition] of backendValues(params, 'backend').entries()) {
      if (condition === world.backends[index]!.condition) continue
      Object.assign(world.backends[index]!, { condition, changedBy: ctx.number, changedAt: ctx.now })
    }
    const faulty = pooledBackends(world).findIndex(({ condition }) => condition !== 'healthy')
    if (faulty >= 0 && world.backends[world.watched]!.condition === 'healthy') world.watched = faulty
    for (const [index, weight] of backendValues(params, 'weight').entries()) {
      for (const peer of [world.peers[index]!, world.connectionPeers[index]!])
        if (weight !== peer.weight) Object.assign(peer, { weight, effectiveWeight: weight })
    }
    for (const phase of ['before', 'after'] as const)
      world.limitChains[phase] = createLimitChain(params, phase, now, world.limitChains[phase])
    world.audit.due = createInvariantAudit().due
    world.budgetRule = getRetryBudgetPolicy(params)
    if (params.guard === before.guard) reconfigurePassiveHealth(world.health, params, now)
    else {
      world.health = createPassiveHealth(params, now)
      // The new breakers must ignore attempts that are already in flight.
      world.requests.calls.guardGeneration.fill(-1)
    }
    world.health = copyForSimulation(world.health)
    syncBackendStates(world, ctx)
    for (const who of abusiveClientNames) if (gapOf(who, params) !== gapOf(who, before)) schedule(world, who, ctx)
    requestKit.reconfigure(world, before, ctx)
  },
}
