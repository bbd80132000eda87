import { formatCount } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Standing } from '../../contract/beats.ts'
import { flapping, percent } from './captions.ts'
import { partRegistry } from './diagrams/parts.ts'
import { isSparePoolNeeded, type SwitchingWorld } from './model/index.ts'
import type { params } from './params.ts'
import { userSwitchRules } from './params.ts'

type Run = Instant<typeof params, SwitchingWorld>

const { own, single } = partRegistry.parts
const { onCaption, onEvent } = createBeatRules<typeof params, SwitchingWorld>()

const isOn = ({ world }: Run): boolean => world.own.switch.on

/** A needed change is the switch's response, and a needless one is harm. */
const onSwitch = (turnsOn: boolean, isRight: boolean) =>
  onEvent(
    turnsOn ? [own.turnsOn, own.confirmsOn] : [own.turnsOff, own.confirmsOff],
    { role: isRight ? 'response' : 'harm', row: 'response' },
    ({ limit, utilization }, run) => {
      const isNeeded = isSparePoolNeeded(run.params)
      const [state, side] = turnsOn ? ['on', 'above the upper'] : ['off', 'below the lower']
      return (
        (isNeeded === turnsOn) === isRight && [
          `The spare pool turned ${state}${isRight ? '' : ' by mistake'}.`,
          `A ${isRight ? '' : 'misleading '}reading of ` +
            `${percent(utilization)} was ${side} threshold of ${percent(limit)}, ` +
            `so the spare pool **turned ${state}**. ` +
            `${isRight ? 'It' : 'But it'} is ${isNeeded ? '' : 'not '}needed.`,
        ]
      )
    },
  )

function standing(run: Run): Standing {
  const [changes, plain] = (['own', 'single'] as const).map(
    (key) => run.world[key].switch.changeCount - run.before[key].switch.changeCount,
  ) as [number, number]
  const counts = `The switch made ${formatCount(changes, 'changes')}, and one without hysteresis made ${plain}.`
  if (run.shows(flapping))
    return ['failed', 'The pool has been flapping.', `The spare pool has been **flapping** on and off. ${counts}`]
  const isRight = isOn(run) === isSparePoolNeeded(run.params)
  const state = isOn(run) ? 'on' : 'off'
  const verdict = isRight ? 'as it should be' : `although it is ${isOn(run) ? 'not ' : ''}needed`
  return [
    isRight ? 'fine' : 'caution',
    `The spare pool is ${state}.`,
    `The spare pool is **${state}**, ${verdict}. ${counts}`,
  ]
}

export const beats: LabBeats<typeof params, SwitchingWorld> = {
  buttons: {
    wild: [
      'injected an outlier',
      'an outlier was injected',
      'The next reading of the load is far too high, although the real load is unchanged.',
      'readings',
    ],
  },
  settings: {
    level: ['A switch should turn on spare servers whenever that is high.', 'readings'],
    noise: ['Readings of the load scatter by that much, and a switch acts on them.', 'readings'],
    band: ['The on and off thresholds each lie that far from the center.', 'thresholds'],
    inARow: ['That many readings in a row must agree before the switch acts.', 'readings'],
    hold: ['The switch waits at least that long between two changes.', 'pool'],
  },
  mechanism: {
    object: 'pool',
    purpose(run) {
      const { high, low } = userSwitchRules(run.params)
      return [
        'The switch watches the readings.',
        `The switch turns a spare pool on above ${percent(high)} and off below ${percent(low)}. ` +
          'A gap between those thresholds is called **hysteresis**.',
        'thresholds',
      ]
    },
    rules: [
      onSwitch(true, false),
      onSwitch(false, false),
      onSwitch(true, true),
      onSwitch(false, true),
      onCaption(flapping, { role: 'harm', row: 'response' }, ({ recentChanges }) => [
        'The pool flapped.',
        'Readings keep crossing both thresholds, ' +
          `so the spare pool has switched ${recentChanges} times in quick succession. This is called **flapping**.`,
      ]),
      onEvent([own.asksOn, own.asksOff], { role: 'response', object: 'readings', row: 'signal' }, () => [
        'The switch waited.',
        'A reading crossed the threshold, but the switch **waits**, for more such readings or for its cooldown, before it acts.',
      ]),
      onEvent(
        [single.rises, single.falls],
        { role: 'response', object: 'thresholds', row: 'signal', isDetail: true },
        ({ read }, run) => {
          const { high, low } = userSwitchRules(run.params)
          return (
            low < read &&
            read < high &&
            run.world.single.switch.on !== isOn(run) && [
              'The switch held its state.',
              `A reading of ${percent(read)} lies between the thresholds for turning spare servers on and off, ` +
                'so nothing changes. Having two thresholds is called **hysteresis**.',
            ]
          )
        },
      ),
    ],
    standing,
  },
}
