import { expect, test } from 'vitest'
import { describeHint, nextHintStage } from '../../../src/app/features/play/summary/hint.ts'
import { useSession } from '../../../src/app/state/session/session.ts'
import { loadLabs } from '../../../src/labs/catalog.ts'
import { Session } from '../../../src/worker/session.ts'
import { Visit } from '../../conclusions/first-screen.ts'

const labs = await loadLabs()

test.each(labs.map((lab) => [lab.id, lab] as const))('%s: the hint moves on once it has been followed', (_, lab) => {
  const stageAt = ({ scenario, now }: Visit) => {
    const position = { time: now, event: Infinity }
    const frame = new Session([lab], () => 0).handle({
      kind: 'open',
      id: 1,
      scenario,
      position,
      detail: { from: 0, to: now, points: 2 },
    })
    return nextHintStage('break', { ...useSession.getInitialState(), lab, frame, detail: frame.detail })
  }
  const visit = Visit.open(lab)
  expect(stageAt(visit)).toBe('break')
  expect(stageAt(visit.followHint().wait(15))).toBe('why')
  expect(describeHint('change', lab, visit.scenario.params)).toContain(lab.params[lab.play!.firstToTune!].label)
})
