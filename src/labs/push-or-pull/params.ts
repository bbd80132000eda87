import { choice, durationParam, group, numberParam, ratioParam } from '../../contract/declare.ts'
import { defineParams, type Values } from '../../contract/param.ts'

const advanced = { advanced: true } as const

const load = group('load', {
  agents: numberParam(100, '', 'Agents', 'The number of agents. Each should run the desired number of workers.', {
    min: 20,
    max: 2000,
    limits: { max: 50_000, reason: 'every agent has its own timers and state under four strategies' },
    step: 20,
    scale: 'log',
    restarts: true,
  }),
  changes: numberParam(
    0,
    '',
    'Changes per minute',
    'How often the desired worker count randomly goes up or down by one.',
    {
      min: 0,
      rateUnit: '/min',
      max: 120,
    },
  ),
})

const mechanism = group('mechanism', {
  way: choice(
    'push',
    'Strategy',
    'The strategy that the metrics and caption describe. All strategies run side by side on the same workload.',
    {
      push: ['Push', 'The controller sends each agent one command and never retries.'],
      ack: ['Push until acknowledged', 'The command is retried until the agent acknowledges it.'],
      pull: ['Pull', 'Each agent polls for the desired state periodically.'],
      watch: ['Watch', 'Each agent streams changes into a local cache and reconciles against it.'],
    },
    { as: 'menu' },
  ),
  pullEvery: durationParam(
    5000,
    'Poll interval',
    'How often an agent polls for the desired state (spec.interval in Flux).',
    {
      min: 500,
      max: 60_000,
      step: 500,
    },
  ),
  resyncEvery: durationParam(
    5000,
    'Resync interval',
    'How often a watching agent reconciles against its cache (resyncPeriod in client-go). 0 disables resync.',
    {
      valueNames: { 0: 'Off' },
      min: 0,
      max: 60_000,
      step: 500,
    },
  ),
  commands: choice('state', 'Command type', 'Whether push commands carry the full desired state or only the change.', {
    state: ['Absolute', '“Run 4 workers” is idempotent, so duplicates are harmless.'],
    change: ['Delta', '“Add one worker” is not idempotent, so a duplicate adds an extra worker.'],
  }),
  retryEvery: durationParam(
    1000,
    'Retry interval',
    'How long the controller waits for an acknowledgement before resending a command.',
    {
      min: 200,
      max: 10_000,
      step: 100,
      ...advanced,
    },
  ),
  spread: durationParam(
    2000,
    'Reconnect jitter',
    'A disconnected agent reconnects after 0.5 s plus a random delay of up to this value.',
    {
      min: 0,
      max: 30_000,
      step: 500,
      ...advanced,
    },
  ),
  history: durationParam(
    10_000,
    'History retention',
    'How long changes are retained. An agent that falls further behind must list the full state again.',
    {
      min: 1000,
      max: 60_000,
      step: 1000,
      ...advanced,
    },
  ),
})

const faults = group('faults', {
  loss: ratioParam(0.05, 'Message loss', 'The percentage of messages that the network drops at random.', { max: 0.5 }),
  lifetime: numberParam(
    200_000,
    'ms',
    'Worker failure interval per agent',
    'The mean time between worker failures on each agent. 0 disables failures.',
    {
      valueNames: { 0: 'Never' },
      min: 0,
      max: 1_000_000,
      step: 10_000,
    },
  ),
  latency: durationParam(50, 'Latency', 'The one-way network delay.', { min: 1, max: 1000, ...advanced }),
})

/** All configurable parameters of this lab. */
export const params = defineParams({ ...load, ...mechanism, ...faults })

/** The values of this lab's parameters. */
export type FleetParams = Values<typeof params>
