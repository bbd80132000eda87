import type { Millis } from '../../base/units.ts'
import { defineTheory, type Theory } from '../../contract/theory.ts'
import { totalOutOfSyncTime } from '../../engines/reconciliation/fleet.ts'
import { createTrialRunner } from '../../kits/trial.ts'
import type { Intervention } from '../../sim/model.ts'
import type { Random } from '../../sim/random.ts'
import { partRegistry } from './diagrams/parts.ts'
import { MIN_RECONNECT_DELAY, model } from './model/index.ts'
import { ACK, type FleetEvent, PULL, PUSH, WATCH } from './model/world.ts'
import { type FleetParams, params } from './params.ts'

const AGENTS = 1000
const change: readonly Intervention<FleetParams, FleetEvent>[] = [{ at: 0, event: { type: 'change', delta: 1 } }]
const trial = createTrialRunner(params, model, partRegistry)

/** Runs a trial and returns its final state. By default, the desired count increases by one at time 0. */
const after = (until: Millis, set: Partial<FleetParams>, random: Random, acts = change) =>
  trial(until, { agents: AGENTS, lifetime: 0, loss: 0, ...set }, random, acts).world

const lost = defineTheory({
  key: 'lost',
  title: 'Permanent drift from lost commands',
  law: 'fraction of agents out of sync = message loss rate',
  source: 'Each agent gets one command, which is lost independently',
  pitfall: 'Sending twice squares the loss rate but never eliminates it, and does not repair later worker failures.',
  x: { name: 'loss', label: 'Message loss rate', min: 0, max: 0.5 },
  y: { label: 'Fraction of agents' },
  expected: ({ loss }) => loss,
  once: ({ loss }, random) => after(1000, { loss }, random).fleets[PUSH]!.outOfSync / AGENTS,
  replications: 6,
  rows: [
    { at: { loss: 0.05 }, absolute: 0.015 },
    { at: { loss: 0.3 }, absolute: 0.025 },
  ],
})

const repeated = defineTheory({
  key: 'repeated',
  title: 'Messages until a command is acknowledged',
  law: 'messages = (2 − p) ÷ (1 − p)², for loss rate p',
  source: 'Geometric distribution: both the command and its acknowledgement must arrive',
  pitfall: 'The agent applies the command 1 ÷ (1 − p) times on average, so the command must be idempotent.',
  x: { name: 'loss', label: 'Message loss rate', min: 0, max: 0.5 },
  y: { label: 'Messages per agent' },
  expected: ({ loss }) => (2 - loss) / ((1 - loss) * (1 - loss)),
  once: ({ loss }, random) => after(60_000, { loss }, random).fleets[ACK]!.messages / AGENTS,
  replications: 2,
  rows: [
    { at: { loss: 0.05 }, relative: 0.03 },
    { at: { loss: 0.3 }, relative: 0.04 },
  ],
})

const turns = defineTheory({
  key: 'turns',
  title: 'Agents that have not polled yet',
  law: 'fraction = 1 − t ÷ T at time t after a change, for poll interval T = 10 s',
  source: 'Poll times are uniformly distributed over the interval',
  pitfall: 'The last agent converges only after a full interval, or later if its poll is lost.',
  x: { name: 'time', label: 'Seconds after the change', min: 0, max: 10 },
  y: { label: 'Fraction of agents' },
  expected: ({ time }) => 1 - time / 10,
  once: ({ time }, random) =>
    after(time * 1000 + 2, { pullEvery: 10_000, latency: 1 }, random).fleets[PULL]!.outOfSync / AGENTS,
  replications: 4,
  rows: [
    { at: { time: 2 }, absolute: 0.03 },
    { at: { time: 7 }, absolute: 0.03 },
  ],
})

const drift = defineTheory({
  key: 'drift',
  title: 'Undetected worker failures',
  law: 'agents out of sync = failures per second × half the reconcile interval',
  source: 'Little’s law',
  pitfall: 'Lower latency does not reduce this drift. Only reconciling more often does.',
  x: { name: 'every', label: 'Reconcile interval, seconds', min: 1, max: 30 },
  y: { label: 'Agents out of sync, of 1,000' },
  curves: [{ way: PULL }, { way: WATCH }],
  // Each agent loses a worker every 200 s, which is five failures per second across the fleet.
  expected: ({ every }) => (AGENTS / 200) * (every / 2),
  once({ every, way }, random) {
    const settings = { pullEvery: every * 1000, resyncEvery: every * 1000, lifetime: 200_000, latency: 1 }
    const until = 120_000
    return totalOutOfSyncTime(after(until, settings, random, []).fleets[way]!, until) / until
  },
  replications: 2,
  rows: [
    { at: { every: 5, way: PULL }, relative: 0.1 },
    { at: { every: 10, way: WATCH }, relative: 0.1 },
  ],
})

const storm = defineTheory({
  key: 'storm',
  title: 'Reconnect rate during an outage',
  law: 'attempts per second = agents ÷ (0.5 s + half the reconnect jitter)',
  source: 'Renewal theory: each agent makes one attempt per mean reconnect delay',
  pitfall: 'This is the long-run mean. The rate peaks soon after the crash, because all agents disconnect together.',
  x: { name: 'spread', label: 'Reconnect jitter, seconds', min: 1, max: 20 },
  y: { label: 'Attempts per second from 1,000 agents' },
  expected: ({ spread }) => AGENTS / (MIN_RECONNECT_DELAY / 1000 + spread / 2),
  once({ spread }, random) {
    const acts = [{ at: 0, event: { type: 'controllerCrash', duration: 60_000 } }] as const
    return after(59_000, { spread: spread * 1000, latency: 1 }, random, acts).requests[WATCH]! / 59
  },
  replications: 2,
  rows: [
    { at: { spread: 5 }, relative: 0.08 },
    { at: { spread: 10 }, relative: 0.08 },
  ],
})

/** Theoretical results that the model is validated against. */
export const theory: readonly Theory[] = [lost, repeated, turns, drift, storm]
