import { expect, test } from 'vitest'
import type { Sighting } from '../../src/explain/account/observe.ts'
import { listPhases } from '../../src/explain/account/phases.ts'
import type { Action } from '../../src/explain/beats/action-beat.ts'
import { chooseBeats } from '../../src/explain/beats/choose.ts'
import type { Beat } from '../../src/explain/types.ts'

/** The rules of a made-up lab, the most important first. */
const RULES = ['opens', 'fails', 'closes', 'probes', 'queues', 'sheds']
const HARMS = ['fails', 'queues']

const toBeat = (title: string, time: number): Beat => ({
  role: HARMS.includes(title) ? 'harm' : 'response',
  position: { time, event: time },
  tone: 'failed',
  title,
  text: title,
  part: title,
})

/** Returns the titles of the beats for some moments. A word that names no rule is an action, and `!` marks the turning point. */
function tell(moments: string, setting?: Beat): string {
  const words = moments.replace('!', '').split(' ')
  const turn = moments.split(' ').findIndex((word) => word.endsWith('!'))
  const actions = words.flatMap((word, time): Action | [] =>
    RULES.includes(word)
      ? []
      : {
          control: word,
          lastAct: time,
          positions: [{ time, event: time }],
          isYours: false,
          clauses: { whole: word, begun: word, further: word, furtherBegun: word, later: word },
          meaning: undefined,
          object: undefined,
          kind: word === 'heal' ? 'back' : 'cause',
        },
  )
  const sightings = words.flatMap((word, time): Sighting | [] =>
    RULES.includes(word)
      ? { beat: toBeat(word, time), rule: RULES.indexOf(word), isDetail: false, isRecovery: word === 'closes' }
      : [],
  )
  const response = sightings.find(({ beat }) => beat.position.time === turn)
  const turningPoint = response && { position: response.beat.position, response, laterAct: undefined }
  const observed = { sightings, outcomes: [toBeat('end', 100)], purpose: toBeat('purpose', 100) }
  const withoutGesture = new Map(actions.slice(1).map((action) => [action, []]))
  const phases = listPhases({ ...observed, withoutGesture }, actions)
  return chooseBeats(
    { ...observed, actions, phases, culprit: undefined, calm: undefined, relief: undefined, setting, turningPoint },
    1,
  )
    .map(({ title }) => title)
    .join(' ')
}

test.each([
  ['repeats become one beat', 'kill fails fails opens fails opens', 'Kill. fails opens end'],
  [
    'a second fault keeps its response',
    'kill fails opens burst fails opens',
    'Kill. fails opens Burst. Again: fails Again: opens end',
  ],
  [
    'a recovery that did not last is followed by the relapse',
    'kill opens closes opens',
    'Kill. opens closes Again: opens end',
  ],
  ['a mechanism that did not respond says what it waits for', 'kill fails', 'Kill. fails purpose end'],
  [
    'a long story keeps the only effect of a fault',
    'kill fails queues opens probes burst sheds',
    'Kill. fails opens probes Burst. sheds end',
  ],
  [
    'a long story keeps a repeated response to another fault',
    'kill fails opens burst queues opens heal',
    'Kill. fails opens Burst. queues Again: opens Heal. end',
  ],
  [
    'a long story does not keep a recovery without its relapse',
    'kill fails opens closes queues burst probes',
    'Kill. fails opens queues Burst. probes end',
  ],
  [
    'a long story keeps its turning point, although that is a repeat of the least important rule',
    'kill fails sheds queues opens probes burst sheds! heal',
    'Kill. fails opens probes Burst. sheds Heal. end',
  ],
])('%s', (_, moments, titles) => expect(tell(moments)).toBe(titles))

test('the setting that decided precedes the outcome, however long the story is', () => {
  expect(tell('kill fails queues opens probes sheds', toBeat('setting', 0))).toMatch(/^(\S+ ){5}setting end$/)
})
