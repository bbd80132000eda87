import { disableBreaker, forceOpen, resetBreaker } from '../../../engines/circuit-breaker/manual.ts'
import type { BreakerConfig } from '../../../engines/circuit-breaker/policy.ts'
import { reconfigureBreaker as changeBreakerRules } from '../../../engines/circuit-breaker/probing.ts'
import { handleBreakerTimer } from '../../../engines/circuit-breaker/timer.ts'
import { createDispatcher } from '../../../kits/events.ts'
import type { Model } from '../../../sim/model.ts'
import { overrideDesign } from '../design/driver.ts'
import type { BreakerParams } from '../params/index.ts'
import {
  failBackendCalls,
  finishCriticalSection,
  requestKit,
  startCall,
  startManualCall,
  startTrackedCall,
} from './calls.ts'
import { breakerConfigOf } from './config.ts'
import { type BreakerEvent, type BreakerRandomStream, streams } from './events.ts'
import { clearHistoryCounts } from './history.ts'
import { recordTransitions } from './transitions.ts'
import { type BreakerContext, type BreakerWorld, createWorld, drawJitter } from './world.ts'

/** Applies a manual override, which bypasses the lock. */
function applyOverride(world: BreakerWorld, type: 'reset' | 'force' | 'disable', ctx: BreakerContext): void {
  const { audit, breaker, config } = world
  const { now } = ctx
  switch (type) {
    case 'reset':
      resetBreaker(breaker, config, now)
      if (breaker.trail.count === 0) audit.term += 1
      resetAudit(world)
      break
    case 'force':
      if (audit.state !== 'forcedOpen') resetAudit(world)
      forceOpen(breaker, config, now)
      break
    case 'disable':
      if (audit.state !== 'disabled') resetAudit(world)
      disableBreaker(breaker, config, now)
      break
  }
  recordTransitions(world, breaker, ctx)
  if (world.designSlot) overrideDesign(world, ctx)
}

/** Mirrors a reset, which force-open and disable also perform. The reference profile clears its success count too. */
function resetAudit({ audit, config, history }: BreakerWorld): void {
  clearHistoryCounts(history, config)
  if (config.statistics !== 'reference') return
  audit.ended -= audit.succeeded
  audit.succeeded = 0
}

const faultNames = ['connectionErrors', 'lostAnswers', 'serverErrors', 'clientErrors'] as const

function changed(world: BreakerWorld, before: BreakerParams, ctx: BreakerContext): void {
  const { params } = ctx
  changeRules(world, ctx)
  if (!params.lock) world.audit.wasUnlocked = true
  if (faultNames.some((name) => params[name] > before[name])) world.milestones.faults = ctx.number
  if (params.backend !== before.backend) changeBackend(world, ctx)
  requestKit.reconfigure(world, before, ctx)
}

function changeRules(world: BreakerWorld, ctx: BreakerContext): void {
  const { config: old } = world
  const config = breakerConfigOf(ctx.params)
  if ((Object.keys(config) as (keyof BreakerConfig)[]).every((name) => config[name] === old[name])) return
  world.config = config
  const isWindowUnchanged =
    old.window === config.window &&
    old.windowCalls === config.windowCalls &&
    old.windowTime === config.windowTime &&
    old.windowBuckets === config.windowBuckets &&
    old.usesWindow === config.usesWindow &&
    old.slow === config.slow &&
    old.rateOver === config.rateOver
  if (!isWindowUnchanged) world.history.known = false
  changeBreakerRules(world.breaker, config, ctx.now, drawJitter(config, ctx))
  recordTransitions(world, world.breaker, ctx)
}

function changeBackend(world: BreakerWorld, ctx: BreakerContext): void {
  const { milestones } = world
  if (ctx.params.backend === 'down') failBackendCalls(world, ctx)
  if (ctx.params.backend === 'up') {
    milestones.outageEndedAt = ctx.now
    if (world.audit.state !== 'closed') milestones.returnedAt = ctx.now
  } else {
    milestones.backend = ctx.number
    milestones.returnedAt = -1
  }
}

const { again, answer, arrive, timeout, worked, ...rare } = requestKit.handlers

/** Simulates clients calling one backend through a circuit breaker. */
export const model: Model<BreakerParams, BreakerWorld, BreakerEvent, BreakerRandomStream> = {
  streams,
  start(ctx) {
    const world = createWorld(ctx.params, ctx.now)
    requestKit.start(world, ctx)
    return world
  },
  handle: createDispatcher<BreakerWorld, BreakerEvent, BreakerContext>({
    arrive,
    worked,
    timeout,
    again,
    answer,
    ...rare,
    leave: (world, { call, job }, ctx) => finishCriticalSection(world, job, call, ctx),
    burst(world, { calls }, ctx) {
      for (let n = 0; n < calls && !ctx.excess; n += 1) startCall(world, ctx)
    },
    single: (world, { fault }, ctx) => startManualCall(world, ctx, fault),
    tracked: (world, _, ctx) => startTrackedCall(world, ctx),
    timer(world, _, ctx) {
      world.milestones.timer = -1
      handleBreakerTimer(world.breaker, world.config, ctx.now, drawJitter(world.config, ctx))
      recordTransitions(world, world.breaker, ctx)
    },
    reset: (world, _, ctx) => applyOverride(world, 'reset', ctx),
    force: (world, _, ctx) => applyOverride(world, 'force', ctx),
    disable: (world, _, ctx) => applyOverride(world, 'disable', ctx),
  }),
  changed,
}
