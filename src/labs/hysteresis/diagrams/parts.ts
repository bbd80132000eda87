import { defineFlow } from '../../../machine/flow.ts'
import { defineMachine } from '../../../machine/machine.ts'
import { createPartRegistry } from '../../../machine/part.ts'

/** State machine of the single-threshold switch. */
const single = defineMachine({
  title: 'One threshold',
  initial: 'off',
  states: {
    off: { label: 'Off (one threshold)', description: 'The spare pool is stopped.', tone: 'idle' },
    on: { label: 'On (one threshold)', description: 'The spare pool is running.', tone: 'fine' },
  },
  each: { numbers: ['read:share', 'time'], tone: 'caution' },
  edges: {
    rises: {
      from: 'off',
      to: 'on',
      label: 'if above {threshold}',
      description: 'A single reading above the threshold turns the switch on.',
      rule: '{read} > {threshold}',
      message: 'Single-threshold switch turned on at {read} (change {time})',
      reason: 'The reading was {read}, above the threshold of {threshold}.',
    },
    falls: {
      from: 'on',
      to: 'off',
      label: 'if below {threshold}',
      description: 'A single reading below the threshold turns the switch off.',
      rule: '{read} < {threshold}',
      message: 'Single-threshold switch turned off at {read} (change {time})',
      reason: 'The reading was {read}, below the threshold of {threshold}.',
    },
  },
})

const pendingDescription =
  'The threshold is crossed, but the switch is waiting for more consecutive readings or for the cooldown.'
const resetDescription = 'The reading is no longer past the threshold, so the consecutive count resets.'

/** State machine of the user-configured switch. */
const own = defineMachine({
  title: 'Your switch',
  rows: { folded: ['off rising', 'falling on'] },
  initial: 'off',
  states: {
    off: { label: 'Pool off', description: 'The spare pool is stopped.', tone: 'idle' },
    rising: {
      label: 'Pending on',
      description: 'Readings are above the upper threshold, but the switch is still off.',
      tone: 'caution',
    },
    on: { label: 'Pool on', description: 'The spare pool is running.', tone: 'fine' },
    falling: {
      label: 'Pending off',
      description: 'Readings are below the lower threshold, but the switch is still on.',
      tone: 'caution',
    },
  },
  each: { numbers: ['utilization:share', 'limit:share', 'row'] },
  edges: {
    turnsOn: {
      hasProgress: true,
      from: 'off',
      to: 'on',
      label: 'above',
      description: 'The reading is above the upper threshold, so the switch turns on immediately.',
      rule: '{utilization} > {limit}',
      message: 'Your switch turned on: {utilization} was above {limit}',
      tone: 'fine',
    },
    turnsOff: {
      hasProgress: true,
      from: 'on',
      to: 'off',
      label: 'below',
      description: 'The reading is below the lower threshold, so the switch turns off immediately.',
      rule: '{utilization} < {limit}',
      message: 'Your switch turned off: {utilization} was below {limit}',
      tone: 'idle',
    },
    asksOn: {
      hasProgress: true,
      from: 'off',
      to: 'rising',
      label: 'above',
      description: pendingDescription,
      quiet: true,
    },
    asksOff: {
      hasProgress: true,
      from: 'on',
      to: 'falling',
      label: 'below',
      description: pendingDescription,
      quiet: true,
    },
    staysOff: {
      hasProgress: true,
      from: 'rising',
      to: 'off',
      label: 'reset',
      description: resetDescription,
      quiet: true,
    },
    staysOn: {
      hasProgress: true,
      from: 'falling',
      to: 'on',
      label: 'reset',
      description: resetDescription,
      quiet: true,
    },
    confirmsOn: {
      hasProgress: true,
      from: 'rising',
      to: 'on',
      label: 'persists',
      description: 'Enough consecutive readings were above the upper threshold, and the cooldown has expired.',
      rule: '{utilization} > {limit}, {row} in a row',
      message: 'Your switch turned on: {row} in a row above {limit}',
      tone: 'fine',
    },
    confirmsOff: {
      hasProgress: true,
      from: 'falling',
      to: 'off',
      label: 'persists',
      description: 'Enough consecutive readings were below the lower threshold, and the cooldown has expired.',
      rule: '{utilization} < {limit}, {row} in a row',
      message: 'Your switch turned off: {row} in a row below {limit}',
      tone: 'idle',
    },
  },
})

/** Flowchart of how the user's switch handles a reading. */
const reading = defineFlow({
  title: 'Decision flow',
  direction: 'TB',
  subject: 'Reading',
  isControlLoop: true,
  nodes: {
    comes: { label: 'Reading', description: 'A noisy utilization reading arrives every 500 ms.', shape: 'start' },
    beyond: {
      label: 'Threshold crossed?',
      description: 'Is the value above the upper threshold while off, or below the lower one while on?',
      shape: 'question',
    },
    row: {
      label: 'Enough in a row?',
      description: 'Have enough consecutive readings crossed the threshold?',
      shape: 'question',
    },
    held: {
      label: 'Cooldown over?',
      description: 'Has the cooldown since the last state change expired?',
      shape: 'question',
    },
    keeps: { label: 'No change', description: 'The switch keeps its state.', shape: 'end', tone: 'idle' },
    switches: {
      label: 'Change state',
      description: 'The spare pool is started or stopped.',
      shape: 'end',
      tone: 'caution',
    },
  },
  each: { numbers: ['reading', 'mean:share'], quiet: true },
  edges: {
    compared: {
      from: 'comes',
      to: 'beyond',
      label: 'mean of {averaged}',
      description: 'The reading is added to the moving average.',
    },
    between: { from: 'beyond', to: 'keeps', label: 'no', description: 'The value does not call for a state change.' },
    asks: { from: 'beyond', to: 'row', label: 'yes', description: 'The value has crossed the threshold.' },
    tooFew: {
      from: 'row',
      to: 'keeps',
      label: 'fewer than {inARow}',
      description: 'Too few consecutive readings have crossed the threshold.',
      numbers: ['reading', 'row'],
      rule: '{row} < {inARow}',
    },
    enough: {
      from: 'row',
      to: 'held',
      label: '{inARow}',
      description: 'Enough consecutive readings have crossed the threshold.',
    },
    tooSoon: { from: 'held', to: 'keeps', label: 'no', description: 'The switch is still in cooldown.' },
    done: { from: 'held', to: 'switches', label: 'yes', description: 'The switch changes state.' },
  },
})

/** Assigns a numeric id to every diagram edge in this lab. */
export const partRegistry = createPartRegistry({ own, single, reading })
